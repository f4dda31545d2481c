/**
 * TCP and UDP sockets. A node is like a machine on which IPv6 is built in but disabled: an IPv6 socket works with IPv4
 * peers, and there is no `::1`.
 */
import type { Address } from '../../../os/net/names.js';
import { TcpSocket, UdpSocket } from '../../../os/net/sockets.js';
import { DEFAULT_TIMEOUTS } from '../../../os/net/tcp.js';
import { attempt, E, reject } from '../errno.js';
import type { Thread } from '../kernel/tasks.js';
import { joined, viewOf } from '../memory.js';
import { ERR, HUP, IN, OUT, RDHUP } from './description.js';
import { bytesOfIp } from './netlink.js';
import { FAMILY, KIND, type Received, Socket } from './socket.js';
import { SIMULATED } from './socket-options.js';

const buffer = new Uint8Array(2 ** 18);
const KEEP_ALIVE = [SIMULATED.TCP_KEEPIDLE, SIMULATED.TCP_KEEPINTVL, SIMULATED.TCP_KEEPCNT];

function textOfAddress({ ip, port }: Address): string {
  return `${bytesOfIp(ip).join('.')}:${port}`;
}

export abstract class InetSocket<Inner extends TcpSocket | UdpSocket = TcpSocket | UdpSocket> extends Socket {
  protected readonly inner: Inner;
  /** The port of a socket that accepts only IPv6, and that nothing can therefore reach. */
  protected unreachablePort: number | null = null;

  constructor(family: number, kind: number, inner: Inner) {
    super(family, kind);
    this.inner = inner;
  }

  static create({ kernel }: Thread, family: number, kind: number): InetSocket {
    const { sockets } = kernel.parts;
    return kind === KIND.stream
      ? new Stream(family, kind, new TcpSocket(sockets))
      : new Datagrams(family, kind, new UdpSocket(sockets));
  }

  get label(): string {
    const { local, remote } = this.inner;
    return `${this.kind === KIND.stream ? 'TCP' : 'UDP'} ${remote === null ? `port ${local.port}` : `to ${textOfAddress(remote)}`}`;
  }

  protected option(key: number, index = 0): number | undefined {
    const bytes = this.options.get(key);
    return (
      bytes &&
      (bytes.length >= 4 * index + 4
        ? bytes[4 * index]! |
          (bytes[4 * index + 1]! << 8) |
          (bytes[4 * index + 2]! << 16) |
          (bytes[4 * index + 3]! << 24)
        : bytes[0])
    );
  }

  protected encode({ ip, port }: Address): Uint8Array {
    const head = Uint8Array.of(this.family, 0, port >> 8, port & 0xff);
    if (this.family === FAMILY.inet) return joined([head, bytesOfIp(ip)], 16);
    return joined(ip === 0 ? [head] : [head, new Uint8Array(14), Uint8Array.of(0xff, 0xff), bytesOfIp(ip)], 28);
  }

  protected decode(bytes: Uint8Array, { kernel, process }: Thread): Address {
    const [view, family] = [viewOf(bytes), bytes[0]];
    if (family !== FAMILY.inet && family !== this.family) reject(E.EAFNOSUPPORT);
    if (bytes.length < (family === FAMILY.inet ? 16 : 24)) reject(E.EINVAL);
    const address = { port: view.getUint16(2), ip: view.getUint32(family === FAMILY.inet ? 4 : 20) };
    const isMapped =
      view.getBigUint64(8) === 0n && (family === FAMILY.inet || view.getUint32(16) === (address.ip === 0 ? 0 : 0xffff));
    return family === FAMILY.inet || isMapped
      ? address
      : reject(kernel.gaps.refuseProbe(process, 'IPv6 addresses', E.EADDRNOTAVAIL));
  }

  get localAddress(): Uint8Array {
    return this.encode(this.unreachablePort === null ? this.inner.local : { ip: 0, port: this.unreachablePort });
  }

  get peerAddress(): Uint8Array | null {
    return this.inner.remote && this.encode(this.inner.remote);
  }

  bind(bytes: Uint8Array, thread: Thread): number {
    const address = this.decode(bytes, thread);
    if (this.family === FAMILY.inet6 && this.option(SIMULATED.IPV6_V6ONLY)) this.unreachablePort = address.port;
    else this.inner.bind(address);
    return 0;
  }

  override applyOptions(): void {
    this.inner.reusesAddress = Boolean(this.option(SIMULATED.SO_REUSEADDR));
    this.inner.reusesPort = Boolean(this.option(SIMULATED.SO_REUSEPORT));
  }

  override takeError(): number {
    const error = this.inner.takeError();
    return error === null ? 0 : E[error];
  }

  override get inputEdge(): number {
    return this.inner.arrivals;
  }

  override get unreadBytes(): number {
    return this.inner.unreadBytes;
  }

  override close(): void {
    this.inner.close();
  }
}

class Stream extends InetSocket<TcpSocket> {
  /** Whether a call of connect has yet to report that the connection is open. */
  private isOpening = false;

  override get peerAddress(): Uint8Array | null {
    return this.inner.isConnecting || this.inner.error !== null ? null : super.peerAddress;
  }

  override get isListening(): boolean {
    return this.inner.backlog !== null;
  }

  override applyOptions(): void {
    super.applyOptions();
    const [idle = 7200, interval = 75, probes = 9] = KEEP_ALIVE.map((key) => this.option(key));
    const isOn = this.option(SIMULATED.SO_KEEPALIVE);
    if (isOn !== undefined)
      this.inner.setKeepAlive({ isOn: isOn !== 0, idleUs: idle * 1e6, intervalUs: interval * 1e6, probes });
    const lingerSeconds = this.option(SIMULATED.SO_LINGER) ? this.option(SIMULATED.SO_LINGER, 1)! >>> 0 : null;
    this.inner.resetsOnClose = lingerSeconds === 0;
    this.lingerNs = (lingerSeconds ?? 0) * 1e9;
    this.inner.timeouts.userUs = 1000 * (this.option(SIMULATED.TCP_USER_TIMEOUT) ?? 0);
    this.inner.timeouts.openRetries = this.option(SIMULATED.TCP_SYNCNT) ?? DEFAULT_TIMEOUTS.openRetries;
  }

  override get unsentBytes(): number {
    return this.inner.connection?.unacknowledgedBytes ?? 0;
  }

  override listen(_thread: Thread, backlog: number): number {
    if (this.unreachablePort === null) this.inner.listen(backlog);
    else this.inner.backlog ??= [];
    return 0;
  }

  override accept(): Socket | number {
    if (this.inner.backlog?.length === 0) return E.EAGAIN;
    const socket = new Stream(this.family, this.kind, this.inner.accept());
    socket.options = new Map(this.options);
    socket.applyOptions();
    return socket;
  }

  connect(bytes: Uint8Array, thread: Thread): number {
    if (bytes[0] === FAMILY.unspecified) return 0;
    const result = attempt(() => this.inner.connect(this.decode(bytes, thread)));
    const hasOpened = this.isOpening && result === E.EISCONN;
    this.isOpening = result === E.EINPROGRESS || result === E.EALREADY;
    return hasOpened ? 0 : result;
  }

  override events(): number {
    const { inner } = this;
    if (inner.backlog !== null) return inner.backlog.length > 0 ? IN : 0;
    if (inner.connection === null) return OUT | HUP;
    if (inner.error !== null) return IN | OUT | ERR | HUP | RDHUP;
    if (inner.isConnecting) return 0;
    const input = inner.unreadBytes > 0 ? IN : inner.isAtEnd ? IN | RDHUP | (inner.isShut.writing ? HUP : 0) : 0;
    return input | (inner.isWritable ? OUT : 0);
  }

  receive(limit: number, peeks: boolean): Received | number {
    if (!this.inner.isReadable && !this.isListening) return E.EAGAIN;
    // A short read tells an event loop that nothing is left, so the buffer must not be what limits it.
    const size = Math.min(limit, this.inner.unreadBytes);
    const into = size > buffer.length ? new Uint8Array(size) : buffer.subarray(0, size);
    const length = this.inner.read(into, peeks);
    return { bytes: into.subarray(0, length), length };
  }

  send(bytes: Uint8Array, _to: Uint8Array | null, { kernel, process }: Thread): number {
    if (!this.inner.isWritable || this.inner.isConnecting) return E.EAGAIN;
    kernel.gaps.onServed(process);
    return attempt(() => this.inner.write(bytes));
  }

  override shutDown(reading: boolean, writing: boolean): number {
    if (!this.isListening) this.inner.shutDown(reading, writing);
    return 0;
  }
}

class Datagrams extends InetSocket<UdpSocket> {
  connect(bytes: Uint8Array, thread: Thread): number {
    this.inner.connect(bytes[0] === FAMILY.unspecified ? null : this.decode(bytes, thread));
    return 0;
  }

  override events(): number {
    return (this.inner.isReadable ? IN : 0) | OUT | (this.inner.error === null ? 0 : ERR);
  }

  receive(limit: number, peeks: boolean): Received | number {
    if (!this.inner.isReadable) return E.EAGAIN;
    const { count, length, from } = this.inner.receive(buffer.subarray(0, limit), peeks);
    return { bytes: buffer.subarray(0, count), length, from: this.encode(from) };
  }

  send(bytes: Uint8Array, to: Uint8Array | null, thread: Thread): number {
    if (to === null) return this.inner.write(bytes);
    const address = this.decode(to, thread);
    const result = attempt(() => this.inner.sendTo(bytes, address)) ?? bytes.length;
    const kind = address.ip >>> 28 === 0xe ? 'multicast' : (address.ip & 0xff) === 0xff ? 'broadcast' : null;
    return result === E.EHOSTUNREACH && kind !== null
      ? thread.kernel.gaps.refuse(thread.process, kind, result)
      : result;
  }
}
