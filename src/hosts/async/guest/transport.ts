import { decode } from '../data.js';
import type { Envelope, Port } from '../port.js';
import { startTimer, stopTimer } from './timers.js';

// The Linux TCP defaults: the initial retransmission timeouts for SYN and data segments, the maximum timeout, and the
// retry counts.
const OPEN = { waitUs: 1_000_000, retries: 6 };
const DATA = { waitUs: 200_000, retries: 15 };
const LONGEST_WAIT_US = 120_000_000;

const LOOPBACK = ['localhost', '127.0.0.1', '::1', '[::1]', '0.0.0.0'];
const FIRST_EPHEMERAL_PORT = 49_152;

/** A port number, or the handler of `node.http`. */
export type Service = number | 'http';
export type NetworkErrorCode = 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT' | 'ENOTFOUND';
export type DatagramListener = (data: Uint8Array, host: string, port: number) => void;

/** The owner of a connection. */
export interface ConnectionListener {
  onOpen?(): void;
  /** Receives the segments that have just become deliverable, in order. */
  onData(payloads: readonly unknown[]): void;
  onEnd?(): void;
  /** Called when the peer has acknowledged a segment. */
  onAck?(): void;
  onError(code: NetworkErrorCode): void;
}

interface Segment extends Envelope {
  /** The connection IDs at the receiver and at the sender. */
  readonly $to?: number;
  readonly $from: number;
  readonly $seq?: number;
  readonly $port?: number;
  readonly port?: Service;
  readonly data?: unknown;
}

/** The TCP and UDP stack of one process, on top of the kernel's unreliable messages. */
export class Transport {
  readonly port: Port;
  readonly connections = new Map<number, Connection>();
  readonly servers = new Map<Service, (connection: Connection) => void>();
  readonly datagramSockets = new Map<number, DatagramListener>();
  /**
   * Accepted connections, keyed by peer and the peer's connection ID, so that a duplicated TcpOpen is accepted only
   * once.
   */
  readonly accepted = new Map<string, Connection>();
  #lastId: number | null = null;
  #lastPort = FIRST_EPHEMERAL_PORT - 1;

  constructor(port: Port) {
    this.port = port;
  }

  get hostName(): string {
    return this.port.names[this.port.id]!;
  }

  /** Whether any socket is open. */
  expectsEvents(): boolean {
    return this.connections.size + this.servers.size + this.datagramSockets.size > 0;
  }

  /** Returns the ID of the node with this host name, or null. */
  resolve(host: string): number | null {
    const id = LOOPBACK.includes(host) ? this.port.id : this.port.names.indexOf(host);
    return id < 0 ? null : id;
  }

  ephemeralPort(): number {
    this.#lastPort = this.#lastPort === 65_535 ? FIRST_EPHEMERAL_PORT : this.#lastPort + 1;
    return this.#lastPort;
  }

  /**
   * Connection IDs start at a random value, so that a segment addressed to an earlier incarnation matches no
   * connection.
   */
  nextId(): number {
    this.#lastId = (this.#lastId ?? Math.floor(this.port.random() * 2 ** 30)) + 1;
    return this.#lastId;
  }

  connect(peer: number, service: Service, listener: ConnectionListener): Connection {
    const connection = new Connection(this, peer, this.ephemeralPort(), service);
    connection.listener = listener;
    connection.open();
    return connection;
  }

  sendDatagram(peer: number, port: number, from: number, data: Uint8Array): void {
    this.port.send(peer, { type: 'Udp', $from: from, port, data });
  }

  /** Handles a message that has the field `$from`. */
  receive(peer: number, message: Envelope): void {
    const segment = message as Segment;
    const { type, $to, $from, port } = segment;
    if (type === 'Udp') {
      this.datagramSockets.get(port as number)?.(decode(segment.data) as Uint8Array, this.port.names[peer]!, $from);
      return;
    }
    const connection = type === 'TcpOpen' ? this.#accept(peer, segment) : this.connections.get($to!);
    if (connection !== undefined) connection.receive(segment);
    else if (type !== 'TcpReset' && type !== 'TcpAck') this.port.send(peer, { type: 'TcpReset', $to: $from, $from: 0 });
  }

  #accept(peer: number, { $from, $port, port }: Segment): Connection | undefined {
    const key = `${peer}/${$from}`;
    if (!this.accepted.has(key) && this.servers.has(port!)) {
      this.accepted.set(key, new Connection(this, peer, port!, $port!));
    }
    return this.accepted.get(key);
  }

  /** Resets all connections to a peer whose process has ended. */
  resetPeer(peer: number): void {
    for (const connection of [...this.connections.values()]) if (connection.peer === peer) connection.onReset();
  }
}

/** One end of a connection. Segments arrive once and in order, and are retransmitted during a partition. */
export class Connection {
  readonly peer: number;
  readonly localPort: Service;
  readonly remotePort: Service;
  /** Null until the server has accepted the connection, and after the owner has closed it. */
  listener: ConnectionListener | null = null;
  readonly #transport: Transport;
  readonly #id: number;
  #peerId: number | undefined;
  #state: 'connecting' | 'half-open' | 'open' | 'closed' = 'half-open';
  #sent = 0;
  #received = 0;
  #hasSentEnd = false;
  #hasReceivedEnd = false;
  readonly #early = new Map<number, Segment>();
  /** The retransmission timers, keyed by sequence number. Sequence number 0 belongs to the TcpOpen segment. */
  readonly #unacked = new Map<number, number>();

  constructor(transport: Transport, peer: number, localPort: Service, remotePort: Service) {
    this.#transport = transport;
    this.peer = peer;
    this.localPort = localPort;
    this.remotePort = remotePort;
    this.#id = transport.nextId();
    transport.connections.set(this.#id, this);
  }

  get unackedSegments(): number {
    return this.#unacked.size;
  }

  open(): void {
    this.#state = 'connecting';
    this.#transmit(0, { type: 'TcpOpen', $port: this.localPort, port: this.remotePort }, OPEN);
  }

  /** @param type the name of the message in traces and triggers */
  send(type: string, data?: unknown): void {
    if (this.#state !== 'open') return;
    this.#sent += 1;
    this.#transmit(this.#sent, { type, $seq: this.#sent, data }, DATA);
  }

  /** Closes the sending direction. */
  end(): void {
    if (!this.#hasSentEnd) this.send('TcpEnd');
    this.#hasSentEnd = true;
  }

  /**
   * Closes both directions. Data that has already been sent is still delivered, but any further incoming data causes a
   * connection reset.
   */
  close(): void {
    this.listener = null;
    if (this.#state === 'open') this.end();
    else this.forget();
  }

  reset(): void {
    if (this.#state === 'open') this.#post({ type: 'TcpReset' });
    this.forget();
  }

  /** Discards the connection without notifying the peer. */
  forget(): void {
    this.#state = 'closed';
    for (const timer of this.#unacked.values()) stopTimer('Retransmit', timer);
    this.#unacked.clear();
    this.#transport.connections.delete(this.#id);
    const key = `${this.peer}/${this.#peerId}`;
    if (this.#transport.accepted.get(key) === this) this.#transport.accepted.delete(key);
  }

  onReset(): void {
    // After both ends have closed, a reset only means that the peer has already discarded the connection.
    if (this.#hasSentEnd && this.#hasReceivedEnd) this.forget();
    else this.#fail(this.#state === 'connecting' ? 'ECONNREFUSED' : 'ECONNRESET');
  }

  receive(segment: Segment): void {
    const { type, $from, $seq } = segment;
    if (type === 'TcpReset') this.onReset();
    else if (type === 'TcpOpen') {
      this.#peerId = $from;
      this.#post({ type: 'TcpAccept' });
    } else if (type === 'TcpAccept') {
      if (this.#state !== 'connecting') return;
      this.#state = 'open';
      this.#peerId = $from;
      this.#acknowledged(0);
      this.listener?.onOpen?.();
    } else if (type === 'TcpAck') {
      if (this.#acknowledged($seq!)) this.listener?.onAck?.();
    } else this.#receiveData(segment);
    if (this.#hasSentEnd && this.#hasReceivedEnd && this.#unacked.size === 0) this.forget();
  }

  #receiveData(segment: Segment): void {
    // The client's first segment completes the handshake, so a stale TcpOpen never reaches the program.
    if (this.#state === 'half-open') {
      this.#state = 'open';
      this.#transport.servers.get(this.localPort)?.(this);
    }
    const isNew = segment.$seq! > this.#received;
    if (this.listener === null && isNew && segment.data !== undefined) {
      this.reset();
      return;
    }
    this.#post({ type: 'TcpAck', $seq: segment.$seq });
    if (!isNew) return;
    this.#early.set(segment.$seq!, segment);
    const payloads = [];
    while (this.#early.has(this.#received + 1)) {
      const { type, data } = this.#early.get(++this.#received)!;
      this.#early.delete(this.#received);
      if (data !== undefined) payloads.push(decode(data));
      this.#hasReceivedEnd ||= type === 'TcpEnd';
    }
    if (payloads.length > 0) this.listener?.onData(payloads);
    if (this.#hasReceivedEnd) this.listener?.onEnd?.();
  }

  #acknowledged(sequence: number): boolean {
    const timer = this.#unacked.get(sequence);
    if (timer !== undefined) stopTimer('Retransmit', timer);
    return this.#unacked.delete(sequence);
  }

  #transmit(sequence: number, segment: Envelope, { waitUs, retries }: typeof DATA): void {
    this.#post(segment);
    const timer = startTimer('Retransmit', waitUs, () => {
      if (retries === 0) this.#fail('ETIMEDOUT');
      else this.#transmit(sequence, segment, { waitUs: Math.min(2 * waitUs, LONGEST_WAIT_US), retries: retries - 1 });
    });
    this.#unacked.set(sequence, timer);
  }

  #post(segment: Envelope): void {
    this.#transport.port.send(this.peer, { ...segment, $to: this.#peerId, $from: this.#id });
  }

  #fail(code: NetworkErrorCode): void {
    this.forget();
    this.listener?.onError(code);
  }
}
