import type { Message, Microseconds } from '../../../core/sim/message.ts';
import type { SystemTimer } from '../../../core/sim/process/operating-system.ts';
import { Endpoint, type NetProgram } from './endpoint.ts';
import type { LingeringConnections, Reuse } from './lingering.ts';
import { type Address, ipOf, LOOPBACK_IP } from './names.ts';
import { type Binding, EphemeralPorts, Ports } from './ports.ts';
import type { OrphanedConnection, Segment, Service } from './segment.ts';
import type { Connection } from './tcp.ts';
import { HTTP_PORT } from './tcp-settings.ts';

/** What the network stack needs from its node. */
export interface NetEnvironment {
  readonly id: number;
  /** The host names of all nodes, by ID. */
  readonly names: readonly string[];
  /** Unlike the stack, this table outlives the process. */
  readonly lingering: LingeringConnections;
  now(): Microseconds;
  /** See `Host.departureTime`. */
  departureTime(to: number): Microseconds | null;
  setTimer(name: string, delayUs: Microseconds, id: number): void;
  cancelTimer(name: string, id: number): void;
}

/** Takes a new connection, and must either set its listener or close it. */
export type Acceptor = (connection: Connection) => void;
export type DatagramListener = (data: Uint8Array, from: Address) => void;

export interface Listener extends Pick<Binding<Acceptor>, 'owner' | 'backlog'> {
  readonly receiver: Acceptor;
}

/** Whether a kernel message belongs to the network stack. */
export function isSegment(message: object): message is Segment {
  return (message as Partial<Segment>).$from !== undefined;
}

/**
 * The TCP and UDP stack of one node, on top of the kernel's unreliable messages. Each program on the node uses it through
 * an `Endpoint`. The stack keeps running while the programs are paused.
 */
export class NetStack {
  readonly environment: NetEnvironment;
  readonly tcp = new Ports<Acceptor>();
  readonly udp = new Ports<DatagramListener>();
  readonly ephemeralPorts = new EphemeralPorts();
  /** The program that accepts whole HTTP requests for every port, if there is one. */
  http: Listener | null = null;
  readonly #endpoints: Endpoint[] = [];
  readonly #timers = new Map<number, { readonly owner: Endpoint; readonly callback: () => void }>();
  #lastTimer = 0;

  constructor(environment: NetEnvironment) {
    this.environment = environment;
  }

  attach(program: NetProgram): Endpoint {
    const endpoint = new Endpoint(this, program);
    this.#endpoints.push(endpoint);
    return endpoint;
  }

  startTimer(owner: Endpoint, delayUs: Microseconds, callback: () => void): number {
    this.#timers.set(++this.#lastTimer, { owner, callback });
    this.environment.setTimer(owner.program.timerName, delayUs, this.#lastTimer);
    return this.#lastTimer;
  }

  stopTimer(owner: Endpoint, id: number): void {
    if (this.#timers.delete(id)) this.environment.cancelTimer(owner.program.timerName, id);
  }

  onTimeout(id: number): void {
    const timer = this.#timers.get(id);
    this.#timers.delete(id);
    timer?.owner.handle(timer.callback);
  }

  receive(peer: number, segment: Segment): void {
    const owner = this.ownerOf(peer, segment);
    owner?.handle(() => owner.receive(peer, segment));
  }

  /** Returns the program whose socket receives a segment. If there is no such socket, any program refuses it. */
  ownerOf(peer: number, segment: Segment): Endpoint | undefined {
    const endpoints = this.#endpoints;
    const { $to, $from, type } = segment;
    if (endpoints.length === 1) return endpoints[0];
    if ($to !== undefined) return endpoints.find((each) => each.hasConnection($to)) ?? endpoints.at(-1);
    const ip = this.destinationOf(peer, segment);
    const found =
      type === 'Udp'
        ? this.udp.find({ ip, port: segment.port as number }, $from)
        : this.listenerAt(ip, this.serviceFor(segment), segment.$port!);
    return found?.owner ?? endpoints[0];
  }

  /** Returns the address of this node to which a TcpOpen segment or a datagram was sent. */
  destinationOf(peer: number, { $ip = LOOPBACK_IP }: Segment): number {
    return peer === this.environment.id ? $ip : ipOf(this.environment.id);
  }

  /** Returns the service that a TcpOpen segment reaches. */
  serviceFor({ port, $tcp = HTTP_PORT }: Segment): Service {
    return port === 'http' && this.http === null ? $tcp : port!;
  }

  listenerAt(ip: number, port: Service, sourcePort: number): Listener | undefined {
    return port === 'http'
      ? (this.http ?? undefined)
      : (this.tcp.find({ ip, port }, sourcePort) as Listener | undefined);
  }

  /** Whether an open or lingering connection keeps a socket from binding to an address. */
  isOccupied(wanted: Address & Reuse): boolean {
    const { environment } = this;
    return (
      environment.lingering.prevent(wanted, environment.now()) ||
      this.#endpoints.some((endpoint) => endpoint.occupies(wanted))
    );
  }

  isConnectedTo(peer: number): boolean {
    return this.#endpoints.some((endpoint) => endpoint.connectionsTo(peer).length > 0);
  }

  /** See `OperatingSystem.rescaleQueue`. */
  rescaleQueue(peer: number, factor: number): readonly SystemTimer[] {
    return this.#endpoints.flatMap((endpoint) => {
      const ids = endpoint.connectionsTo(peer).flatMap((connection) => connection.rescaleQueue(factor));
      return ids.map((id) => ({ name: endpoint.program.timerName, id }));
    });
  }

  /** Handles the kernel's notice that the process of a peer has ended. */
  peerEnded(peer: number, notice?: Message): void {
    for (const endpoint of this.#endpoints) endpoint.handle(() => endpoint.peerEnded(peer, notice));
  }

  /** Closes the sockets of every program, and returns what the node still has to deliver. */
  orphans(): readonly OrphanedConnection[] {
    return this.#endpoints.flatMap((endpoint) => endpoint.orphans());
  }

  /** Stops telling the programs what happens to their sockets, until `resume` and `catchUp`. */
  pause(): void {
    for (const endpoint of this.#endpoints) endpoint.pause();
  }

  resume(): void {
    for (const endpoint of this.#endpoints) endpoint.resume();
  }

  /** Whether a program has yet to learn what happened while it was paused. */
  get hasMissedInput(): boolean {
    return this.#endpoints.some((endpoint) => endpoint.hasMissedInput);
  }

  catchUp(): void {
    for (const endpoint of this.#endpoints) endpoint.catchUp();
  }
}
