/**
 * What TCP and UDP sockets share. A node is like a machine on which IPv6 is built in but disabled: an IPv6 socket
 * works with IPv4 peers, and there is no `::1`.
 */
import { type Address, ANY_IP } from '../../os/net/names.ts';
import type { TcpSocket, UdpSocket } from '../../os/net/sockets.ts';
import * as C from '../abi/constants.ts';
import { be32, readInteger } from '../abi/struct.ts';
import { SockaddrIn, SockaddrIn6 } from '../abi/structs.ts';
import { E, reject } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';
import { intIn, joined } from '../memory.ts';
import { bytesOfIp } from './netlink.ts';
import { familyOf, Socket } from './socket.ts';
import { initialValueOf, type OptionName } from './socket-options.ts';

const buffer = new Uint8Array(2 ** 18);
/** An IPv6 socket sees an IPv4 address after this prefix, as in `::ffff:10.0.0.1`. */
const MAPPED_PREFIX = joined([new Uint8Array(10), Uint8Array.of(0xff, 0xff)]);

/** Returns memory that is valid until the next read from any socket. */
export function receiveBuffer(size: number): Uint8Array {
  return size > buffer.length ? new Uint8Array(size) : buffer.subarray(0, size);
}

export function bytesOfIpv6(ip: number): Uint8Array {
  return joined(ip === ANY_IP ? [] : [MAPPED_PREFIX, bytesOfIp(ip)], SockaddrIn6.fields.sin6_addr.size);
}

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

  /** A state such as TCP_ESTABLISHED. Linux uses these for UDP too. */
  abstract get state(): number;

  get local(): Address {
    return this.unreachablePort === null ? this.inner.local : { ip: ANY_IP, port: this.unreachablePort };
  }

  get remote(): Address | null {
    return this.inner.remote;
  }

  get label(): string {
    const { local, remote } = this.inner;
    return `${this.kind === C.SOCK_STREAM ? 'TCP' : 'UDP'} ${remote === null ? `port ${local.port}` : `to ${textOfAddress(remote)}`}`;
  }

  protected option(name: OptionName): number {
    return intIn(this.options.get(name) ?? initialValueOf(name));
  }

  protected encode({ ip, port }: Address): Uint8Array {
    if (this.family === C.AF_INET) return SockaddrIn.encode({ sin_family: C.AF_INET, sin_port: port, sin_addr: ip });
    return SockaddrIn6.encode({ sin6_family: C.AF_INET6, sin6_port: port, sin6_addr: bytesOfIpv6(ip) });
  }

  protected decode(bytes: Uint8Array, { kernel, process }: Thread): Address {
    if (familyOf(bytes) === C.AF_INET) {
      const { sin_addr, sin_port } = bytes.length < SockaddrIn.size ? reject(E.EINVAL) : SockaddrIn.decode(bytes);
      return { ip: sin_addr, port: sin_port };
    }
    if (familyOf(bytes) !== this.family) reject(E.EAFNOSUPPORT);
    if (bytes.length < SockaddrIn6.fields.sin6_scope_id.offset) reject(E.EINVAL);
    const { sin6_addr, sin6_port } = SockaddrIn6.decode(bytes);
    const isMapped = MAPPED_PREFIX.every((byte, index) => byte === sin6_addr[index]);
    if (!isMapped && sin6_addr.some(Boolean))
      reject(kernel.gaps.refuseProbe(process, 'IPv6 addresses', E.EADDRNOTAVAIL));
    return { ip: readInteger(sin6_addr, be32(MAPPED_PREFIX.length)), port: sin6_port };
  }

  get localAddress(): Uint8Array {
    return this.encode(this.local);
  }

  get peerAddress(): Uint8Array | null {
    return this.inner.remote && this.encode(this.inner.remote);
  }

  bind(bytes: Uint8Array, thread: Thread): number {
    const address = this.decode(bytes, thread);
    if (this.family === C.AF_INET6 && this.option('IPV6_V6ONLY')) this.unreachablePort = address.port;
    else this.inner.bind(address);
    return 0;
  }

  override applyOptions(): void {
    this.inner.reusesAddress = Boolean(this.option('SO_REUSEADDR'));
    this.inner.reusesPort = Boolean(this.option('SO_REUSEPORT'));
    this.inner.bindsFreely = Boolean(this.option('IP_FREEBIND') || this.option('IPV6_FREEBIND'));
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
