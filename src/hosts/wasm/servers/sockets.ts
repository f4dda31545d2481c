/** The non-blocking BSD sockets of one process. Operations report errors by throwing a SystemError. */
import { type ErrorCode, fail } from '../../../os/errno.js';
import { HttpLabeller } from '../../../os/net/http-labels.js';
import { ipOf } from '../../../os/net/names.js';
import type { NetStack } from '../../../os/net/stack.js';
import { type Connection, type ConnectionListener, DEFAULT_KEEP_ALIVE, type KeepAlive } from '../../../os/net/tcp.js';
import { MAX_DATAGRAM_BYTES } from '../../../os/net/udp.js';

export interface Address {
  readonly ip: number;
  readonly port: number;
}

/** A descriptor for which a goroutine can wait. */
export interface Pollable {
  readonly isReadable: boolean;
  readonly isWritable: boolean;
  /** Returns the number of bytes read or written. */
  read(into: Uint8Array): number;
  write(bytes: Uint8Array): number;
  close(): void;
}

const [ANY, LOOPBACK] = [0, 0x7f_00_00_01];
/** A socket queues at most this many unread datagrams, and drops any further ones. */
const QUEUED_DATAGRAMS = 256;

const isLoopback = (ip: number) => ip >>> 24 === 127;

/** The state that the sockets of one process share. */
export class Sockets {
  readonly net: NetStack;
  readonly id: number;
  readonly ip: number;
  readonly tcp = new Set<TcpSocket>();
  readonly udp = new Set<UdpSocket>();
  /** The connections that have been written to since the last flush. */
  readonly unflushed = new Set<Connection>();

  constructor(net: NetStack) {
    this.net = net;
    this.id = net.environment.id;
    this.ip = ipOf(this.id);
  }

  /** Sends what the process has written, so that small writes share a segment. */
  flush(): void {
    for (const connection of this.unflushed) connection.flush();
    this.unflushed.clear();
  }

  nodeAt(ip: number): number {
    if (ip === ANY || isLoopback(ip)) return this.id;
    const node = ip - ipOf(0);
    return node >= 0 && node < this.net.environment.names.length ? node : fail('EHOSTUNREACH');
  }

  /** Returns the address from which this node reaches another address. */
  sourceFor(ip: number): number {
    return ip === ANY || isLoopback(ip) ? LOOPBACK : this.ip;
  }

  /**
   * Registers a port's listener with the network stack, and records whether other nodes may connect. The stack cannot
   * decide that itself, because it tracks ports but not addresses.
   */
  updateListeners(port: number): void {
    const { servers, loopbackOnly } = this.net;
    const listeners = [...this.tcp].filter(({ local, backlog }) => backlog !== null && local.port === port);
    const external = listeners.find(({ local }) => !isLoopback(local.ip));
    loopbackOnly.delete(port);
    servers.delete(port);
    if (listeners.length === 0) return;
    if (external === undefined) loopbackOnly.add(port);
    servers.set(port, (connection) => (connection.peer === this.id ? listeners[0] : external)?.admit(connection));
  }

  /** Checks an address, and chooses its port if it has none. */
  claim({ ip, port }: Address, bound: Iterable<{ readonly local: Address }>): Address {
    if (ip !== ANY && ip !== this.ip && !isLoopback(ip)) fail('EADDRNOTAVAIL');
    for (const { local } of bound) if (local.port === port && (ip === ANY || covers(local, ip))) fail('EADDRINUSE');
    return { ip, port: port || this.net.ephemeralPort() };
  }
}

function covers(local: Address, ip: number): boolean {
  return local.ip === ANY || local.ip === (ip || LOOPBACK);
}

export class TcpSocket implements Pollable, ConnectionListener {
  local: Address = { ip: ANY, port: 0 };
  remote: Address | null = null;
  /** The connections that wait to be accepted, or null if the socket does not listen. */
  backlog: TcpSocket[] | null = null;
  error: ErrorCode | null = null;
  isConnecting = false;
  /** Set by SO_LINGER with a timeout of 0. */
  resetsOnClose = false;
  private readonly sockets: Sockets;
  private connection: Connection | null = null;
  private readonly isShut = { reading: false, writing: false };
  private keepAlive = { ...DEFAULT_KEEP_ALIVE, isOn: false };

  constructor(sockets: Sockets) {
    this.sockets = sockets;
  }

  bind(address: Address): void {
    this.local = this.sockets.claim(address, this.sockets.tcp);
    this.sockets.tcp.add(this);
  }

  listen(): void {
    if (this.local.port === 0) this.bind(this.local);
    this.backlog = [];
    this.sockets.updateListeners(this.local.port);
  }

  /** Adds a connection to the backlog. */
  admit(connection: Connection): void {
    const { sockets } = this;
    const isOwn = connection.peer === sockets.id;
    const ip = this.local.ip || (isOwn ? LOOPBACK : sockets.ip);
    const socket = new TcpSocket(sockets);
    socket.attach(connection, ip, isOwn ? ip : ipOf(connection.peer));
    this.backlog!.push(socket);
  }

  connect({ ip, port }: Address): never {
    const { sockets } = this;
    const peer = sockets.nodeAt(ip);
    // For a connection within this node, check the address here. Segments carry no addresses, so the receiver cannot
    // tell which of its addresses was meant.
    if (peer === sockets.id && ![...sockets.tcp].some(({ local }) => local.port === port && covers(local, ip)))
      fail('ECONNREFUSED');
    this.isConnecting = true;
    this.attach(sockets.net.connect(peer, port, this), sockets.sourceFor(ip), ip || LOOPBACK);
    fail('EINPROGRESS');
  }

  private attach(connection: Connection, localIp: number, remoteIp: number): void {
    this.sockets.tcp.delete(this);
    this.connection = connection;
    this.local = { ip: localIp, port: connection.localPort as number };
    this.remote = { ip: remoteIp, port: connection.remotePort as number };
    connection.listener = this;
    connection.labeller = new HttpLabeller();
  }

  onOpen(): void {
    this.isConnecting = false;
  }

  onError(code: ErrorCode): void {
    this.error = code;
  }

  setKeepAlive(change: Partial<KeepAlive & { readonly isOn: boolean }>): void {
    this.keepAlive = { ...this.keepAlive, ...change };
    this.connection?.setKeepAlive(this.keepAlive.isOn ? this.keepAlive : null);
  }

  get isReadable(): boolean {
    const { connection } = this;
    if (connection === null) return this.backlog === null || this.backlog.length > 0;
    return connection.unreadBytes > 0 || connection.isAtEnd || this.isShut.reading || this.error !== null;
  }

  get isWritable(): boolean {
    return this.connection === null || this.connection.writableBytes > 0 || this.isShut.writing || this.error !== null;
  }

  read(into: Uint8Array): number {
    const connection = this.connection ?? fail('ENOTCONN');
    if (connection.unreadBytes === 0)
      return connection.isAtEnd || this.isShut.reading ? 0 : fail(this.error ?? 'EAGAIN');
    const bytes = connection.read(into.length);
    into.set(bytes);
    return bytes.length;
  }

  write(bytes: Uint8Array): number {
    const connection = this.connection ?? fail('ENOTCONN');
    if (this.error !== null || this.isShut.writing) fail(this.error ?? 'EPIPE');
    this.sockets.unflushed.add(connection);
    return bytes.length === 0 ? 0 : connection.write(bytes) || fail('EAGAIN');
  }

  shutDown(reading: boolean, writing: boolean): void {
    const connection = this.connection ?? fail('ENOTCONN');
    this.isShut.reading ||= reading;
    this.isShut.writing ||= writing;
    if (writing) connection.end();
  }

  close(): void {
    const { sockets, connection } = this;
    sockets.tcp.delete(this);
    if (this.resetsOnClose) {
      connection?.flush();
      connection?.reset();
    } else connection?.close();
    if (this.backlog === null) return;
    for (const waiting of this.backlog) waiting.connection!.reset();
    sockets.updateListeners(this.local.port);
  }
}

export class UdpSocket implements Pollable {
  local: Address = { ip: ANY, port: 0 };
  remote: Address | null = null;
  error: ErrorCode | null = null;
  readonly isWritable = true;
  private readonly sockets: Sockets;
  private readonly inbox: { readonly bytes: Uint8Array; readonly from: Address }[] = [];

  constructor(sockets: Sockets) {
    this.sockets = sockets;
  }

  bind(address: Address): void {
    const { sockets } = this;
    this.local = sockets.claim(address, sockets.udp);
    sockets.udp.add(this);
    const to = { ip: sockets.ip, port: this.local.port };
    sockets.net.udp.sockets.set(to.port, (bytes, peer, port) => this.deliver(bytes, { ip: ipOf(peer), port }, to));
  }

  connect(to: Address): void {
    this.sockets.nodeAt(to.ip);
    if (this.local.port === 0) this.bind({ ip: this.sockets.sourceFor(to.ip), port: 0 });
    this.remote = to;
  }

  /** Passes a datagram to the socket of this node that is bound to its destination. Returns false if there is none. */
  private deliver(bytes: Uint8Array, from: Address, to: Address): boolean {
    const socket = [...this.sockets.udp].find(({ local }) => local.port === to.port && covers(local, to.ip));
    if (socket === undefined) return false;
    const { remote, inbox } = socket;
    const isExpected = remote === null || (remote.port === from.port && (remote.ip || LOOPBACK) === from.ip);
    if (isExpected && inbox.length < QUEUED_DATAGRAMS) inbox.push({ bytes, from });
    return true;
  }

  sendTo(bytes: Uint8Array, to: Address): void {
    const { sockets } = this;
    if (bytes.length > MAX_DATAGRAM_BYTES) fail('EMSGSIZE');
    const peer = sockets.nodeAt(to.ip);
    if (this.local.port === 0) this.bind(this.local);
    const from = { ip: sockets.sourceFor(to.ip), port: this.local.port };
    if (peer !== sockets.id) sockets.net.udp.send(peer, to.port, from.port, bytes);
    // A connected socket gets ECONNREFUSED if nothing is bound to the local port. Otherwise, a DNS query to the local
    // resolver would wait for its timeout.
    else if (!this.deliver(bytes.slice(), from, to) && this.remote !== null) this.error = 'ECONNREFUSED';
  }

  get isReadable(): boolean {
    return this.inbox.length > 0 || this.error !== null;
  }

  /** Discards the part of the datagram that does not fit. */
  receive(into: Uint8Array): { readonly count: number; readonly from: Address } {
    const { error } = this;
    this.error = null;
    const { bytes, from } = error === null ? (this.inbox.shift() ?? fail('EAGAIN')) : fail(error);
    into.set(bytes.subarray(0, into.length));
    return { count: Math.min(bytes.length, into.length), from };
  }

  read(into: Uint8Array): number {
    return this.receive(into).count;
  }

  write(bytes: Uint8Array): number {
    this.sendTo(bytes, this.remote ?? fail('ENOTCONN'));
    return bytes.length;
  }

  close(): void {
    const { udp, net } = this.sockets;
    udp.delete(this);
    if (![...udp].some(({ local }) => local.port === this.local.port)) net.udp.sockets.delete(this.local.port);
  }
}
