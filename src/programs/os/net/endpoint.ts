import type { Message, Microseconds } from '../../../core/sim/message.ts';
import type { ResetNotice } from '../../../core/sim/node.ts';
import { copyToKernel, copyToProgram } from '../data.ts';
import { fail } from '../errno.ts';
import type { BlockingSync } from './blocked-writes.ts';
import { type Occupation, prevents, type Reuse } from './lingering.ts';
import { type Address, ANY_IP, ipOf, isLoopbackIp, LOOPBACK_IP, resolveHost, resolveIp } from './names.ts';
import type { Binding, Ports } from './ports.ts';
import { MAX_DATAGRAM_BYTES, type OrphanedConnection, orphansIn, type Segment, type Service } from './segment.ts';
import type { Acceptor, DatagramListener, Listener, NetStack } from './stack.ts';
import { Connection } from './tcp.ts';
import type { ConnectionListener, ConnectionOwner } from './tcp-interfaces.ts';

/** What the network stack needs from a program that uses it. */
export interface NetProgram {
  /** The name of the kernel timer for the retransmissions and probes of the program's connections. */
  readonly timerName: string;
  /** The size at which writes are split. */
  readonly segmentBytes: number;
  /** How much data `Connection.write` accepts in addition to what it can send at once. */
  readonly sendBufferBytes: number;
  /** If true, what the program sends to itself bypasses the kernel and waits for `deliverLoopback`. Traces omit it. */
  readonly hasDirectLoopback: boolean;
  random(): number;
  /** Sends an unreliable message. */
  send(to: number, segment: Segment): void;
  /** Returns the sync for which the program is blocked, if it goes on running during such a sync. */
  blockingSync?(): BlockingSync | null;
  /** Calls `input`, which may call the listeners of the program's sockets, and then lets the program run. */
  enter(input: () => void): void;
}

interface BindOptions extends Reuse {
  /** Whether the address may be one that the node does not have. */
  readonly bindsFreely?: boolean;
}

/** Node.js and Go set SO_REUSEADDR on every listening socket. */
const LISTENER_DEFAULTS: Reuse = { reusesAddress: true, reusesPort: false };

/** The sockets of one program in the stack of its node. Operations report errors by throwing a SystemError. */
export class Endpoint implements ConnectionOwner {
  readonly program: NetProgram;
  readonly id: number;
  readonly ip: number;
  /** The host names of all nodes, by ID. */
  readonly names: readonly string[];
  readonly segmentBytes: number;
  readonly sendBufferBytes: number;
  readonly #stack: NetStack;
  readonly #connections = new Map<number, Connection>();
  /** Accepted connections by peer and the peer's connection ID, so that a duplicated TcpOpen is accepted only once. */
  readonly #accepted = new Map<string, Connection>();
  readonly #bound = new Map<Binding<unknown>, Ports<unknown>>();
  readonly #loopback: Segment[] = [];
  #isPaused = false;
  /** The calls of listeners that a pause has delayed, in order. Null if nothing has happened during a pause. */
  #missed: (() => void)[] | null = null;
  #lastId: number | null = null;
  #orphans: readonly (() => OrphanedConnection)[] | null = null;

  constructor(stack: NetStack, program: NetProgram) {
    this.#stack = stack;
    this.program = program;
    this.id = stack.environment.id;
    this.ip = ipOf(this.id);
    this.names = stack.environment.names;
    this.segmentBytes = program.segmentBytes;
    this.sendBufferBytes = program.sendBufferBytes;
  }

  // --- Names and addresses ---

  get hostName(): string {
    return this.names[this.id]!;
  }

  /** Returns the ID of the node with this host name or address, or null. */
  resolve(host: string): number | null {
    return resolveHost(host, this.id, this.names);
  }

  /** Returns the address that a host name or a dotted address stands for, or null if no node has it. */
  resolveIp(host: string): number | null {
    return resolveIp(host, this.id, this.names);
  }

  nodeAt(ip: number): number {
    if (ip === ANY_IP || isLoopbackIp(ip)) return this.id;
    const node = ip - ipOf(0);
    return node >= 0 && node < this.names.length ? node : fail('EHOSTUNREACH');
  }

  /** Returns the address from which a socket that is bound to `boundIp` reaches `ip`. */
  sourceFor(ip: number, boundIp = ANY_IP): number {
    if (boundIp === ANY_IP) return ip === ANY_IP || isLoopbackIp(ip) ? LOOPBACK_IP : this.ip;
    return isLoopbackIp(boundIp) && this.nodeAt(ip) !== this.id ? fail('EINVAL') : boundIp;
  }

  // --- Binding ---

  bindTcp({ ip, port }: Address, receiver: Acceptor | null, reuse: BindOptions = LISTENER_DEFAULTS): Binding<Acceptor> {
    const stack = this.#stack;
    const { reusesAddress, reusesPort } = reuse;
    const isOccupied = (wanted: number) => stack.isOccupied({ ip, port: wanted, reusesAddress, reusesPort });
    return this.#bind(stack.tcp, { ip, port }, receiver, reuse, isOccupied);
  }

  bindUdp(
    address: Address,
    receiver: DatagramListener,
    isShared = false,
    bindsFreely = false,
  ): Binding<DatagramListener> {
    return this.#bind(this.#stack.udp, address, receiver, { reusesAddress: false, reusesPort: isShared, bindsFreely });
  }

  #bind<Receiver>(
    ports: Ports<Receiver>,
    { ip, port }: Address,
    receiver: Receiver | null,
    { reusesAddress, reusesPort, bindsFreely }: BindOptions,
    isOccupied?: (port: number) => boolean,
  ) {
    if (!bindsFreely && ip !== ANY_IP && ip !== this.ip && !isLoopbackIp(ip)) fail('EADDRNOTAVAIL');
    if (port !== 0 && isOccupied?.(port)) fail('EADDRINUSE');
    const chosen =
      port || this.#stack.ephemeralPorts.next({ has: (each) => ports.has(each) || isOccupied?.(each) === true });
    const binding = ports.add({ ip, port: chosen, owner: this, isShared: reusesPort, reusesAddress, receiver });
    this.#bound.set(binding, ports);
    return binding;
  }

  requireSoleListener(binding: Binding<Acceptor>): void {
    this.#stack.tcp.requireFree(binding);
  }

  unbind(binding: Binding<unknown>): void {
    this.#bound.get(binding)?.remove(binding);
    this.#bound.delete(binding);
  }

  /** Whether one of the program's connections keeps a socket from binding to an address. */
  occupies(wanted: Address & Reuse): boolean {
    for (const connection of this.#connections.values()) {
      const occupation = connection.localPort === wanted.port ? connection.occupation : null;
      if (occupation !== null && prevents(occupation, wanted, this.now())) return true;
    }
    return false;
  }

  linger(occupation: Occupation | null): void {
    // After a fault has ended the process, the rest of its handler has no effect.
    if (occupation !== null && this.#orphans === null) this.#stack.environment.lingering.add(occupation, this.now());
  }

  /** Accepts whole HTTP requests for every port of the node. */
  serveHttp(receiver: Acceptor): void {
    this.#stack.http = { owner: this, receiver };
  }

  /** Whether the program accepts connections. */
  get isServer(): boolean {
    for (const [{ receiver }, ports] of this.#bound) if (ports === this.#stack.tcp && receiver !== null) return true;
    return this.servesHttp;
  }

  get servesHttp(): boolean {
    return this.#stack.http?.owner === this;
  }

  /** Whether a socket of this node accepts connections at this address. */
  isListening(address: Address): boolean {
    return this.#stack.tcp.find(address) !== undefined;
  }

  /** Whether a socket of this node receives datagrams at this address. */
  receivesDatagrams(address: Address): boolean {
    return this.#stack.udp.find(address) !== undefined;
  }

  /** Whether any socket is open. */
  expectsEvents(): boolean {
    return this.#connections.size + this.#bound.size > 0 || this.servesHttp || this.#missed !== null;
  }

  // --- Sending ---

  /** @param from the address to which the socket is bound, if it is */
  connect(to: Address, listener: ConnectionListener, from?: Address): Connection {
    return this.#open(to, to.port, listener, from);
  }

  /** Connects to the peer's service `http` if it has one, and to the port otherwise. `remotePort` then says which. */
  connectHttp(to: Address, listener: ConnectionListener): Connection {
    return this.#open(to, 'http', listener);
  }

  #open(to: Address, service: Service, listener: ConnectionListener, from?: Address): Connection {
    const [peer, ip] = [this.nodeAt(to.ip), to.ip || LOOPBACK_IP];
    const source = this.sourceFor(ip, from?.ip);
    const port = from?.port ?? this.#stack.ephemeralPorts.next(this.#stack.tcp);
    const connection = this.#create(peer, { ip: source, port }, { ip, port: service });
    connection.listener = listener;
    connection.open(service === 'http' ? to.port : undefined, this.#addressFields(peer, source, ip));
    return connection;
  }

  /** Returns false if the destination is on this node and no socket is bound to it. */
  sendDatagram(from: Address, to: Address, data: Uint8Array): boolean {
    if (data.length > MAX_DATAGRAM_BYTES) fail('EMSGSIZE');
    const [peer, ip] = [this.nodeAt(to.ip), to.ip || LOOPBACK_IP];
    const source = this.sourceFor(ip, from.ip);
    const target = peer === this.id ? this.#stack.udp.find({ ip, port: to.port }, from.port) : null;
    if (this.program.hasDirectLoopback && target !== null && (target?.owner ?? this) === this)
      target?.receiver?.(data.slice(), { ip: source, port: from.port });
    else
      this.send(peer, { type: 'Udp', $from: from.port, port: to.port, data, ...this.#addressFields(peer, source, ip) });
    return target !== undefined;
  }

  /** A segment between two nodes needs no addresses, because each has only one that the other can reach. */
  #addressFields(peer: number, source: number, ip: number): Pick<Segment, '$ip' | '$source'> {
    return peer !== this.id || (ip === LOOPBACK_IP && source === LOOPBACK_IP) ? {} : { $ip: ip, $source: source };
  }

  send(to: number, segment: Segment): void {
    if (this.#orphans !== null) return;
    const copy = copyToKernel(segment) as Segment;
    const isDirect = to === this.id && this.program.hasDirectLoopback && this.#stack.ownerOf(to, copy) === this;
    if (isDirect) this.#loopback.push(copy);
    else this.program.send(to, copy);
  }

  /** Delivers what the program has sent to itself. Returns false if there was nothing. */
  deliverLoopback(): boolean {
    if (this.#loopback.length === 0) return false;
    while (this.#loopback.length > 0) this.receive(this.id, this.#loopback.shift()!);
    return true;
  }

  now(): Microseconds {
    return this.#stack.environment.now();
  }

  departureTime(to: number): Microseconds | null {
    return this.#stack.environment.departureTime(to);
  }

  blockingSync(): BlockingSync | null {
    return this.program.blockingSync?.() ?? null;
  }

  startTimer(delayUs: Microseconds, callback: () => void): number {
    return this.#stack.startTimer(this, delayUs, callback);
  }

  stopTimer(id: number): void {
    this.#stack.stopTimer(this, id);
  }

  // --- Receiving ---

  hasConnection(id: number): boolean {
    return this.#connections.has(id);
  }

  connectionsTo(peer: number): readonly Connection[] {
    return [...this.#connections.values()].filter((connection) => connection.peer === peer);
  }

  receive(peer: number, segment: Segment): void {
    const { type, $to, $from } = segment;
    if (type === 'Udp') {
      this.#receiveDatagram(peer, segment);
      return;
    }
    const connection = type === 'TcpOpen' ? this.#admit(peer, segment) : this.#connections.get($to!);
    // Linux ignores both steps of a handshake while the listening socket's queue is full, and the client retransmits.
    if (connection === 'full') return;
    if (connection?.isHalfOpen && type !== 'TcpReset' && this.#isFull(this.#listenerOf(connection))) return;
    if (connection !== undefined && type === 'TcpAccept' && peer === this.id) this.#acceptOwn($from);
    if (connection !== undefined) connection.receive(segment);
    else if (type !== 'TcpReset' && type !== 'TcpAck') this.send(peer, { type: 'TcpReset', $to: $from, $from: 0 });
  }

  /**
   * Linux completes a handshake on loopback within `connect`, so a program accepts its own connection before it learns
   * that it is connected. A direct loopback delivers the whole handshake before the program runs again.
   */
  #acceptOwn(id: number): void {
    const accepting = this.#connections.get(id);
    if (!this.program.hasDirectLoopback && accepting?.isHalfOpen && accepting.localPort !== 'http')
      accepting.establish();
  }

  #sourceOf(peer: number, { $source = LOOPBACK_IP }: Segment): number {
    return peer === this.id ? $source : ipOf(peer);
  }

  #receiveDatagram(peer: number, segment: Segment): void {
    const { port, data, $from } = segment;
    const binding = this.#stack.udp.find({ ip: this.#stack.destinationOf(peer, segment), port: port as number }, $from);
    if (binding === undefined) return;
    const from = { ip: this.#sourceOf(peer, segment), port: $from };
    this.notify(() => this.#bound.has(binding) && binding.receiver!(copyToProgram(data) as Uint8Array, from));
  }

  #admit(peer: number, segment: Segment): Connection | 'full' | undefined {
    const key = `${peer}/${segment.$from}`;
    const local = { ip: this.#stack.destinationOf(peer, segment), port: this.#stack.serviceFor(segment) };
    const remote = { ip: this.#sourceOf(peer, segment), port: segment.$port! };
    const listener = this.#accepted.has(key) ? undefined : this.#stack.listenerAt(local.ip, local.port, remote.port);
    if (this.#isFull(listener)) return 'full';
    if (listener !== undefined) this.#accepted.set(key, this.#create(peer, local, remote));
    return this.#accepted.get(key);
  }

  #listenerOf({ localIp, localPort, remotePort }: Connection): Listener | undefined {
    return this.#stack.listenerAt(localIp, localPort, remotePort as number);
  }

  /** As on Linux, a queue has room for one connection more than its backlog. */
  #isFull(listener: Listener | undefined): boolean {
    if (listener?.backlog === undefined || this.#accepted.size <= listener.backlog) return false;
    let queued = 0;
    for (const each of this.#accepted.values()) if (each.isQueued && this.#listenerOf(each) === listener) queued += 1;
    return queued > listener.backlog;
  }

  /** Hands a connection to its listening socket, or resets it if that socket has been closed during the handshake. */
  accept(connection: Connection): void {
    connection.isQueued = true;
    this.notify(() => {
      connection.isQueued = false;
      const listener = this.#listenerOf(connection);
      if (listener?.owner === this) listener.receiver(connection);
      else connection.reset();
    });
  }

  forget(connection: Connection, peerId: number | undefined): void {
    this.#connections.delete(connection.id);
    const key = `${connection.peer}/${peerId}`;
    if (this.#accepted.get(key) === connection) this.#accepted.delete(key);
  }

  #create(peer: number, local: Address<Service>, remote: Address<Service>): Connection {
    // IDs start at a random value, so that a segment addressed to an earlier incarnation matches no connection.
    this.#lastId = (this.#lastId ?? Math.floor(this.program.random() * 2 ** 30)) + 1;
    const connection = new Connection(this, this.#lastId, peer, local, remote);
    this.#connections.set(connection.id, connection);
    return connection;
  }

  // --- The end of a process ---

  /**
   * Closes every socket, and returns what the node still has to deliver. Anything that the program writes afterwards is
   * discarded. This method sends nothing and starts no timer.
   */
  orphans(): readonly OrphanedConnection[] {
    this.#orphans ??= [...this.#connections.values()].flatMap((connection) => connection.orphan() ?? []);
    return this.#orphans.map((remainder) => remainder());
  }

  /**
   * Handles the kernel's notice that a peer's process has ended. The kernel repeats the notice for every later segment
   * to that peer. Once the peer has restarted, a connection may belong to its new process, so this method then ends
   * only the connections that the notice names.
   */
  peerEnded(peer: number, notice?: Message): void {
    const { refused, hasRestarted } = (notice ?? {}) as Partial<ResetNotice>;
    for (const connection of this.connectionsTo(peer)) {
      const orphan = orphansIn(notice)?.find((each) => each.peer === this.id && each.$to === connection.id);
      const wasRefused = (refused as Partial<Segment> | undefined)?.$from === connection.id;
      if (orphan?.segments) connection.receiveLast(orphan.segments);
      else if (orphan !== undefined || wasRefused || !hasRestarted) connection.onReset();
    }
  }

  // --- Pauses ---

  /** Processes a segment, a timeout or a notice. A paused program learns of the result when it catches up. */
  handle(input: () => void): void {
    if (this.#orphans !== null) return;
    if (!this.#isPaused && this.#missed === null) {
      this.program.enter(input);
      return;
    }
    this.#missed ??= [];
    input();
    this.deliverLoopback();
  }

  notify(callListener: () => void): void {
    if (this.#isPaused) this.#missed ??= [];
    if (this.#missed === null) callListener();
    else this.#missed.push(callListener);
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
  }

  get hasMissedInput(): boolean {
    return this.#missed !== null;
  }

  /** Makes the delayed calls, each as an event of its own, and then lets the program run. */
  catchUp(): void {
    const missed = this.#missed;
    if (missed === null) return;
    // A fault that the program triggers can pause it again, and a call can cause further calls.
    let done = 0;
    while (done < missed.length && !this.#isPaused) this.program.enter(missed[done++]!);
    missed.splice(0, done);
    if (this.#isPaused) return;
    this.#missed = null;
    this.program.enter(() => {});
  }
}
