import type { Message } from '../../sim/message.js';
import type { ResetNotice } from '../../sim/node.js';
import { resolveHost } from './names.js';
import { type NetEnvironment, type OrphanedConnection, orphansIn, type Segment, type Service } from './segment.js';
import { Connection, type ConnectionListener, type ConnectionOwner, HTTP_PORT } from './tcp.js';
import { Udp } from './udp.js';

const FIRST_EPHEMERAL_PORT = 49_152;

export interface StackOptions {
  /** The size at which writes are split. Default: 1460, as on Ethernet. */
  readonly segmentBytes?: number;
  /** How much data `Connection.write` accepts in addition to what it can send at once. Default: 0. */
  readonly sendBufferBytes?: number;
}

/** Whether a kernel message belongs to the network stack. */
export function isSegment(message: object): message is Segment {
  return (message as Partial<Segment>).$from !== undefined;
}

/** The TCP and UDP stack of one process, on top of the kernel's unreliable messages. */
export class NetStack {
  readonly environment: NetEnvironment;
  readonly udp: Udp;
  /** The listening ports. The function must set the listener of each connection that it receives. */
  readonly servers = new Map<Service, (connection: Connection) => void>();
  /** The listening ports that refuse connections from other nodes. */
  readonly loopbackOnly = new Set<Service>();
  readonly #connections = new Map<number, Connection>();
  /** Accepted connections by peer and the peer's connection ID, so that a duplicated TcpOpen is accepted only once. */
  readonly #accepted = new Map<string, Connection>();
  readonly #owner: ConnectionOwner;
  #lastId: number | null = null;
  #lastPort = FIRST_EPHEMERAL_PORT - 1;
  #orphans: readonly OrphanedConnection[] | null = null;

  constructor(environment: NetEnvironment, { segmentBytes = 1460, sendBufferBytes = 0 }: StackOptions = {}) {
    this.environment = environment;
    this.udp = new Udp(environment);
    this.#owner = {
      environment,
      segmentBytes,
      sendBufferBytes,
      accept: (connection) => this.servers.get(connection.localPort)?.(connection),
      forget: (connection, peerId) => {
        this.#connections.delete(connection.id);
        const key = `${connection.peer}/${peerId}`;
        if (this.#accepted.get(key) === connection) this.#accepted.delete(key);
      },
    };
  }

  get hostName(): string {
    return this.environment.names[this.environment.id]!;
  }

  /** Whether any socket is open. */
  expectsEvents(): boolean {
    return this.#connections.size + this.servers.size + this.udp.sockets.size > 0;
  }

  /** Returns the ID of the node with this host name or address, or null. */
  resolve(host: string): number | null {
    return resolveHost(host, this.environment.id, this.environment.names);
  }

  hasConnection(id: number): boolean {
    return this.#connections.has(id);
  }

  ephemeralPort(): number {
    this.#lastPort = this.#lastPort === 65_535 ? FIRST_EPHEMERAL_PORT : this.#lastPort + 1;
    return this.#lastPort;
  }

  connect(peer: number, service: Service, listener: ConnectionListener): Connection {
    const connection = this.#create(peer, this.ephemeralPort(), service);
    connection.listener = listener;
    connection.open();
    return connection;
  }

  /** Connects to the peer's service `http` if it has one, and to the port otherwise. `remotePort` then says which. */
  connectHttp(peer: number, port: number, listener: ConnectionListener): Connection {
    const connection = this.#create(peer, this.ephemeralPort(), 'http');
    connection.listener = listener;
    connection.open(port);
    return connection;
  }

  receive(peer: number, segment: Segment): void {
    const { type, $to, $from } = segment;
    if (type === 'Udp') {
      this.udp.receive(peer, segment);
      return;
    }
    const connection = type === 'TcpOpen' ? this.#accept(peer, segment) : this.#connections.get($to!);
    if (connection !== undefined) connection.receive(segment);
    else if (type !== 'TcpReset' && type !== 'TcpAck')
      this.environment.send(peer, { type: 'TcpReset', $to: $from, $from: 0 });
  }

  /**
   * Returns what the operating system still has to deliver when the process ends. The result is computed once, at the
   * first call, so anything that the process writes afterwards is discarded. This method sends nothing and starts no
   * timer.
   */
  orphans(): readonly OrphanedConnection[] {
    this.#orphans ??= [...this.#connections.values()].flatMap((connection) => connection.orphan() ?? []);
    return this.#orphans;
  }

  /**
   * Handles the kernel's notice that a peer's process has ended. The kernel repeats the notice for every later segment
   * to that peer. Once the peer has restarted, a connection may belong to its new process, so this method then ends
   * only the connections that the notice names.
   */
  peerEnded(peer: number, notice?: Message): void {
    const { refused, hasRestarted } = (notice ?? {}) as Partial<ResetNotice>;
    for (const connection of [...this.#connections.values()]) {
      if (connection.peer !== peer) continue;
      const orphan = orphansIn(notice)?.find((each) => each.peer === this.environment.id && each.$to === connection.id);
      const wasRefused = refused !== undefined && isSegment(refused) && refused.$from === connection.id;
      if (orphan?.segments) connection.receiveLast(orphan.segments);
      else if (orphan !== undefined || wasRefused || !hasRestarted) connection.onReset();
    }
  }

  #accept(peer: number, { $from, $port, $tcp = HTTP_PORT, port: wanted }: Segment): Connection | undefined {
    const port = wanted === 'http' && !this.servers.has(wanted) ? $tcp : wanted;
    const isReachable = this.servers.has(port!) && (peer === this.environment.id || !this.loopbackOnly.has(port!));
    const key = `${peer}/${$from}`;
    if (!this.#accepted.has(key) && isReachable) this.#accepted.set(key, this.#create(peer, port!, $port!));
    return this.#accepted.get(key);
  }

  #create(peer: number, localPort: Service, remotePort: Service): Connection {
    // IDs start at a random value, so that a segment addressed to an earlier incarnation matches no connection.
    this.#lastId = (this.#lastId ?? Math.floor(this.environment.random() * 2 ** 30)) + 1;
    const connection = new Connection(this.#owner, this.#lastId, peer, localPort, remotePort);
    this.#connections.set(connection.id, connection);
    return connection;
  }
}
