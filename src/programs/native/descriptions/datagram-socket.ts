import { type Sockets, UdpSocket } from '../../os/net/sockets.ts';
import * as C from '../abi/constants.ts';
import { attempt, E, reject } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';
import { InetSocket, receiveBuffer } from './inet-socket.ts';
import { bytesOfIp } from './netlink.ts';
import { END_OF_STREAM, familyOf, type Received } from './socket.ts';

/** The first byte of the addresses in 224.0.0.0/4. */
const MULTICAST = { least: 224, most: 239 };
const LAST_BYTE_OF_BROADCAST = 255;

function gapOfDestination(ip: number): string | null {
  const [first = 0, , , last] = bytesOfIp(ip);
  if (first >= MULTICAST.least && first <= MULTICAST.most) return 'multicast';
  return last === LAST_BYTE_OF_BROADCAST ? 'broadcast' : null;
}

/** A UDP socket. */
export class DatagramSocket extends InetSocket<UdpSocket> {
  private readonly isShut = { reading: false, writing: false };

  static create(family: number, sockets: Sockets): DatagramSocket {
    return new DatagramSocket(family, C.SOCK_DGRAM, new UdpSocket(sockets));
  }

  get state(): number {
    return this.inner.remote === null ? C.TCP_CLOSE : C.TCP_ESTABLISHED;
  }

  connect(address: Uint8Array, thread: Thread): number {
    this.inner.connect(familyOf(address) === C.AF_UNSPEC ? null : this.decode(address, thread));
    return 0;
  }

  /** The call takes effect even if it fails, and servers use it to wake a thread that waits for a datagram. */
  override shutDown(reading: boolean, writing: boolean): number {
    this.isShut.reading ||= reading;
    this.isShut.writing ||= writing;
    return this.inner.remote === null ? E.ENOTCONN : 0;
  }

  override events(): number {
    const { inner, isShut } = this;
    let events = C.POLLOUT;
    if (inner.hasDatagram) events |= C.POLLIN;
    if (isShut.reading) events |= C.POLLIN | C.POLLRDHUP;
    if (isShut.reading && isShut.writing) events |= C.POLLHUP;
    if (inner.error !== null) events |= C.POLLERR;
    return events;
  }

  receive(limit: number, peeks: boolean, blocks: boolean): Received | number {
    if (!this.inner.isReadable) return this.isShut.reading && blocks ? END_OF_STREAM : E.EAGAIN;
    const bytes = receiveBuffer(Math.min(limit, this.inner.unreadBytes));
    const { length, from } = this.inner.receive(bytes, peeks);
    return { bytes, length, from: this.encode(from) };
  }

  send(bytes: Uint8Array, to: Uint8Array | null, thread: Thread): number {
    const address = to === null ? (this.inner.remote ?? reject(E.EDESTADDRREQ)) : this.decode(to, thread);
    if (this.isShut.writing) return this.takeError() || E.EPIPE;
    const result = attempt(() => this.inner.sendTo(bytes, address)) ?? bytes.length;
    const gap = result === E.EHOSTUNREACH ? gapOfDestination(address.ip) : null;
    return gap === null ? result : thread.kernel.gaps.refuse(thread.process, gap, result);
  }
}
