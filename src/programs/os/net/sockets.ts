/** Non-blocking BSD sockets. Operations report errors by throwing a SystemError. */
import { assert } from '../../../core/base/assert.ts';
import type { Description } from '../descriptors.ts';
import { type ErrorCode, fail } from '../errno.ts';
import type { Endpoint } from './endpoint.ts';
import { HttpLabeller } from './http-labels.ts';
import { type Address, ANY_IP, LOOPBACK_IP } from './names.ts';
import type { Binding } from './ports.ts';
import type { Acceptor, DatagramListener } from './stack.ts';
import type { Connection } from './tcp.ts';
import type { ConnectionListener } from './tcp-interfaces.ts';
import { DEFAULT_KEEP_ALIVE, DEFAULT_TIMEOUTS, type KeepAlive } from './tcp-settings.ts';

/** A description for which a program can wait. */
export interface Pollable extends Description {
  readonly isReadable: boolean;
  readonly isWritable: boolean;
  /** Returns the number of bytes read or written. */
  read(into: Uint8Array): number;
  write(bytes: Uint8Array): number;
}

/** A socket queues at most this many unread datagrams, and drops any further ones. */
const QUEUED_DATAGRAMS = 256;

/** The state that the sockets of one program share. */
export class Sockets {
  readonly net: Endpoint;
  /** The connections that have been written to since the last flush. */
  readonly unflushed = new Set<Connection>();

  constructor(net: Endpoint) {
    this.net = net;
  }

  /** Sends what the program has written, so that small writes share a segment. */
  flush(): void {
    if (this.unflushed.size === 0) return;
    for (const connection of this.unflushed) connection.flush();
    this.unflushed.clear();
  }
}

abstract class Socket {
  references = 0;
  local: Address = { ip: ANY_IP, port: 0 };
  remote: Address | null = null;
  error: ErrorCode | null = null;
  /** SO_REUSEADDR and SO_REUSEPORT. */
  reusesAddress = false;
  reusesPort = false;
  /** IP_FREEBIND. */
  bindsFreely = false;
  /** Advances whenever data, a connection or an error arrives, which an edge-triggered poll must report. */
  arrivals = 0;
  protected readonly sockets: Sockets;

  constructor(sockets: Sockets) {
    this.sockets = sockets;
  }
}

export class TcpSocket extends Socket implements Pollable, ConnectionListener {
  /** The connections that wait to be accepted, or null if the socket does not listen. */
  backlog: TcpSocket[] | null = null;
  connection: Connection | null = null;
  isConnecting = false;
  /** Set by SO_LINGER with a timeout of 0. */
  resetsOnClose = false;
  readonly timeouts = { ...DEFAULT_TIMEOUTS };
  readonly isShut = { reading: false, writing: false };
  private binding: Binding<Acceptor> | null = null;
  private keepAlive = { ...DEFAULT_KEEP_ALIVE, isOn: false };
  /** Linux reports the failure of a connection once. Reads then find the end of the stream, and writes get EPIPE. */
  pendingError: ErrorCode | null = null;

  bind(address: Address): void {
    if (this.local.port !== 0) fail('EINVAL');
    this.binding = this.sockets.net.bindTcp(address, null, this);
    this.local = { ip: this.binding.ip, port: this.binding.port };
  }

  /** @param backlog one less than the number of connections that may wait to be accepted. Default: no limit. */
  listen(backlog?: number): void {
    if (this.connection !== null) fail('EINVAL');
    if (this.binding === null) this.bind(this.local);
    if (this.backlog === null) this.sockets.net.requireSoleListener(this.binding!);
    this.backlog ??= [];
    if (backlog !== undefined) this.binding!.backlog = backlog;
    this.binding!.receiver = (connection) => {
      const socket = new TcpSocket(this.sockets);
      socket.reusesAddress = this.reusesAddress;
      socket.reusesPort = this.reusesPort;
      socket.attach(connection);
      connection.socket = socket;
      // Linux copies the whole listener, even a shutdown that came before `listen`.
      socket.shutDown(this.isShut.reading, this.isShut.writing);
      connection.refusesData = this.isShut.reading && this.isShut.writing;
      if (this.keepAlive.isOn) socket.setKeepAlive(this.keepAlive);
      connection.isQueued = true;
      this.backlog!.push(socket);
      this.arrivals += 1;
    };
  }

  accept(): TcpSocket {
    const socket = (this.backlog ?? fail('EINVAL')).shift() ?? fail('EAGAIN');
    socket.connection!.isQueued = false;
    return socket;
  }

  connect(to: Address): never {
    const { net } = this.sockets;
    if (this.connection !== null || this.backlog !== null)
      fail(this.takeError() ?? (this.isConnecting ? 'EALREADY' : 'EISCONN'));
    if (net.nodeAt(to.ip) === net.id && !net.isListening({ ip: to.ip || LOOPBACK_IP, port: to.port }))
      fail('ECONNREFUSED');
    this.attach(net.connect(to, this, this.binding ?? undefined));
    // A port that the stack has chosen for an outgoing connection is not tracked, and never prevents a bind.
    if (this.binding !== null) this.connection!.socket = this;
    this.isConnecting = true;
    this.pendingError = null;
    if (this.keepAlive.isOn) this.setKeepAlive({});
    fail('EINPROGRESS');
  }

  /** Stops listening, or aborts the connection. The socket keeps the address to which it was bound, and is usable again. */
  disconnect(): void {
    const { connection, binding } = this;
    if (connection !== null) {
      if (!connection.isClosed) this.pendingError = 'ECONNRESET';
      connection.listener = null;
      connection.flush();
      connection.reset();
    }
    for (const waiting of this.backlog ?? []) waiting.connection!.reset();
    if (binding !== null) binding.receiver = null;
    this.backlog = this.connection = this.remote = this.error = null;
    this.isConnecting = this.isShut.reading = this.isShut.writing = false;
    this.local = { ip: binding?.ip ?? ANY_IP, port: binding?.port ?? 0 };
  }

  get backlogLimit(): number | undefined {
    return this.binding?.backlog;
  }

  get segmentBytes(): number {
    return this.sockets.net.segmentBytes;
  }

  private attach(connection: Connection): void {
    assert(this.connection === null && this.backlog === null, 'a socket has one connection, or listens');
    this.connection = connection;
    this.local = { ip: connection.localIp, port: connection.localPort as number };
    this.remote = { ip: connection.remoteIp, port: connection.remotePort as number };
    connection.listener = this;
    connection.timeouts = this.timeouts;
    connection.labeller = new HttpLabeller();
  }

  onOpen(): void {
    this.isConnecting = false;
  }

  onReadable(): void {
    this.arrivals += 1;
  }

  onError(code: ErrorCode): void {
    this.error = code;
    this.pendingError = code;
    this.isConnecting = false;
    this.arrivals += 1;
  }

  /** Returns the error that has not been reported yet, as SO_ERROR does. `error` stays set. */
  takeError(): ErrorCode | null {
    const error = this.pendingError;
    this.pendingError = null;
    return error;
  }

  setKeepAlive(change: Partial<KeepAlive & { readonly isOn: boolean }>): void {
    this.keepAlive = { ...this.keepAlive, ...change };
    this.connection?.setKeepAlive(this.keepAlive.isOn ? this.keepAlive : null);
  }

  get unreadBytes(): number {
    return this.connection?.unreadBytes ?? 0;
  }

  /** Whether a read would find the end of the stream. */
  get isAtEnd(): boolean {
    return this.unreadBytes === 0 && (this.connection?.isAtEnd === true || this.isShut.reading);
  }

  get isReadable(): boolean {
    if (this.connection === null) return this.backlog === null || this.backlog.length > 0;
    return this.unreadBytes > 0 || this.isAtEnd || this.error !== null;
  }

  get isWritable(): boolean {
    return this.connection === null || this.connection.isWritable || this.isShut.writing || this.error !== null;
  }

  read(into: Uint8Array, peeks = false): number {
    const connection = this.connection ?? fail('ENOTCONN');
    if (connection.unreadBytes === 0)
      return this.isAtEnd || (this.error !== null && this.pendingError === null)
        ? 0
        : fail(this.takeError() ?? 'EAGAIN');
    const bytes = peeks ? connection.peek().subarray(0, into.length) : connection.read(into.length);
    into.set(bytes);
    return bytes.length;
  }

  write(bytes: Uint8Array): number {
    const connection = this.connection ?? fail('EPIPE');
    if (this.error !== null || this.isShut.writing) fail(this.takeError() ?? 'EPIPE');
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
    const { connection } = this;
    if (this.binding !== null) this.sockets.net.unbind(this.binding);
    if (this.resetsOnClose) {
      connection?.flush();
      connection?.reset();
    } else connection?.close();
    for (const waiting of this.backlog ?? []) waiting.connection!.reset();
  }
}

export class UdpSocket extends Socket implements Pollable {
  readonly isWritable = true;
  private binding: Binding<DatagramListener> | null = null;
  private readonly inbox: { readonly bytes: Uint8Array; readonly from: Address }[] = [];

  bind(address: Address): void {
    if (this.binding !== null) fail('EINVAL');
    const receiver: DatagramListener = (bytes, from) => this.deliver(bytes, from);
    this.binding = this.sockets.net.bindUdp(address, receiver, this.reusesAddress || this.reusesPort, this.bindsFreely);
    this.local = { ip: this.binding.ip, port: this.binding.port };
  }

  /** @param to null to dissolve the association */
  connect(to: Address | null): void {
    const { net } = this.sockets;
    if (to !== null) net.nodeAt(to.ip);
    if (to !== null && this.binding === null) this.bind({ ip: net.sourceFor(to.ip), port: 0 });
    this.remote = to;
  }

  private deliver(bytes: Uint8Array, from: Address): void {
    const { remote, inbox } = this;
    const isExpected = remote === null || (remote.port === from.port && (remote.ip || LOOPBACK_IP) === from.ip);
    if (!isExpected || inbox.length >= QUEUED_DATAGRAMS) return;
    inbox.push({ bytes, from });
    this.arrivals += 1;
  }

  sendTo(bytes: Uint8Array, to: Address): void {
    this.throwError();
    if (this.binding === null) this.bind(this.local);
    // A connected socket gets ECONNREFUSED if nothing is bound to the local port. Otherwise, a DNS query to the local
    // resolver would wait for its timeout.
    if (this.sockets.net.sendDatagram(this.local, to, bytes) || this.remote === null) return;
    this.error = 'ECONNREFUSED';
    this.arrivals += 1;
  }

  /** Returns and clears the pending error, as SO_ERROR does. */
  takeError(): ErrorCode | null {
    const { error } = this;
    this.error = null;
    return error;
  }

  private throwError(): void {
    if (this.error !== null) fail(this.takeError()!);
  }

  get hasDatagram(): boolean {
    return this.inbox.length > 0;
  }

  /** The length of the next datagram. */
  get unreadBytes(): number {
    return this.inbox[0]?.bytes.length ?? 0;
  }

  get isReadable(): boolean {
    return this.inbox.length > 0 || this.error !== null;
  }

  /** Discards the part of the datagram that does not fit. `length` is the length of the whole datagram. */
  receive(
    into: Uint8Array,
    peeks = false,
  ): { readonly count: number; readonly length: number; readonly from: Address } {
    this.throwError();
    const { bytes, from } = (peeks ? this.inbox[0] : this.inbox.shift()) ?? fail('EAGAIN');
    into.set(bytes.subarray(0, into.length));
    return { count: Math.min(bytes.length, into.length), length: bytes.length, from };
  }

  read(into: Uint8Array, peeks = false): number {
    return this.receive(into, peeks).count;
  }

  write(bytes: Uint8Array): number {
    this.sendTo(bytes, this.remote ?? fail('EDESTADDRREQ'));
    return bytes.length;
  }

  close(): void {
    if (this.binding !== null) this.sockets.net.unbind(this.binding);
  }
}
