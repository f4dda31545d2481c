import { textOf } from '../../os/data.ts';
import { release, retain } from '../../os/descriptors.ts';
import * as C from '../abi/constants.ts';
import { E, reject } from '../errno.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Thread } from '../kernel/tasks.ts';
import { bytesOf, EMPTY, joined } from '../memory.ts';
import type { Description } from './description.ts';
import { END_OF_STREAM, familyOf, type Received, Socket } from './socket.ts';
import { BUFFER_BYTES } from './socket-options.ts';

/** The offset of `sun_path` in a `sockaddr_un`, and its size. */
const PATH = { offset: 2, size: 108 };

interface Packet {
  bytes: Uint8Array;
  rights: readonly Description[];
  readonly from: Uint8Array;
}

/** Returns a path, or an abstract name, which begins with a null byte. */
function nameIn(address: Uint8Array): string {
  if (familyOf(address) !== C.AF_UNIX || address.length > PATH.offset + PATH.size) reject(E.EINVAL);
  const name = textOf(address.subarray(PATH.offset));
  return name.startsWith('\0') ? name : name.split('\0')[0]!;
}

export class UnixSocket extends Socket {
  /** The process that SO_PEERCRED reports. */
  peerId = 0;
  private readonly kernel: Kernel;
  private name = '';
  private key: object | string | null = null;
  private ownerId: number;
  private peer: UnixSocket | null = null;
  private backlog: UnixSocket[] | null = null;
  private backlogLimit = 0;
  private readonly inbox: Packet[] = [];
  private inboxBytes = 0;
  private arrivals = 0;
  private error = 0;
  private isClosed = false;
  private readonly isShut = { reading: false, writing: false };

  constructor({ kernel, process }: Thread, kind: number) {
    super(C.AF_UNIX, kind);
    this.kernel = kernel;
    this.ownerId = process.id;
  }

  pairWith(peer: UnixSocket): void {
    [this.peer, this.peerId, peer.peer, peer.peerId] = [peer, peer.ownerId, this, this.ownerId];
  }

  get label(): string {
    return `Unix socket ${(this.name || this.peer?.name || '').replace('\0', '@')}`.trim();
  }

  get localAddress(): Uint8Array {
    const { name } = this;
    return bytesOf(`\x01\0${name}${name === '' || name.startsWith('\0') ? '' : '\0'}`);
  }

  get peerAddress(): Uint8Array | null {
    return this.peer?.localAddress ?? null;
  }

  bind(address: Uint8Array, thread: Thread): number {
    const { unixSockets, files } = this.kernel;
    if (this.name !== '') return E.EINVAL;
    const name =
      address.length === PATH.offset ? `\0${unixSockets.size.toString(16).padStart(5, '0')}` : nameIn(address);
    const key = name.startsWith('\0') ? name : files.makeSocket(thread, name);
    if (key === null || unixSockets.has(key)) return E.EADDRINUSE;
    [this.name, this.key] = [name, key];
    unixSockets.set(key, this);
    return 0;
  }

  private find(address: Uint8Array, thread: Thread): UnixSocket {
    const name = nameIn(address);
    const key = name.startsWith('\0') ? name : this.kernel.files.lookUp(thread, thread.process.directory, name);
    const socket = this.kernel.unixSockets.get(key) ?? reject(E.ECONNREFUSED);
    return socket.kind === this.kind ? socket : reject(E.EPROTOTYPE);
  }

  override get isListening(): boolean {
    return this.backlog !== null;
  }

  override listen({ process }: Thread, backlog: number): number {
    if (this.kind === C.SOCK_DGRAM) return E.EOPNOTSUPP;
    if (this.name === '' || this.peer !== null) return E.EINVAL;
    this.backlog ??= [];
    this.backlogLimit = backlog;
    this.ownerId = process.id;
    return 0;
  }

  override accept(): Socket | number {
    if (this.backlog === null) return E.EINVAL;
    return this.backlog.shift() ?? (this.isShut.reading && !(this.flags & C.O_NONBLOCK) ? E.EINVAL : E.EAGAIN);
  }

  connect(address: Uint8Array, thread: Thread): number {
    const target = this.find(address, thread);
    if (this.kind === C.SOCK_DGRAM) {
      this.peer = target;
      return 0;
    }
    if (target.backlog === null || target.isShut.reading) return E.ECONNREFUSED;
    if (this.peer !== null) return E.EISCONN;
    if (target.backlog.length > target.backlogLimit) return E.EAGAIN;
    const accepted = new UnixSocket(thread, this.kind);
    [accepted.name, accepted.ownerId, this.ownerId] = [target.name, target.ownerId, thread.process.id];
    this.pairWith(accepted);
    target.backlog.push(accepted);
    target.arrivals += 1;
    return 0;
  }

  override events(): number {
    const { backlog, peer, isShut } = this;
    if (backlog !== null) {
      const shut = isShut.reading ? C.POLLIN | C.POLLRDHUP | (isShut.writing ? C.POLLHUP : 0) : 0;
      return (backlog.length > 0 ? C.POLLIN : 0) | shut;
    }
    const isHungUp = (isShut.reading && isShut.writing) || (peer === null && this.kind !== C.SOCK_DGRAM);
    const hasRoom = peer === null || peer.inboxBytes < BUFFER_BYTES;
    const input = (this.inbox.length > 0 ? C.POLLIN : 0) | (isShut.reading ? C.POLLIN | C.POLLRDHUP : 0);
    return input | (hasRoom ? C.POLLOUT : 0) | (isHungUp ? C.POLLHUP : 0) | (this.error === 0 ? 0 : C.POLLERR);
  }

  override get inputEdge(): number {
    return this.arrivals;
  }

  override get unreadBytes(): number {
    return this.kind === C.SOCK_DGRAM ? (this.inbox[0]?.bytes.length ?? 0) : this.inboxBytes;
  }

  /** Linux adds the overhead of its buffers. */
  override get unsentBytes(): number {
    return this.kind === C.SOCK_DGRAM && this.peer?.peer !== this ? 0 : (this.peer?.inboxBytes ?? 0);
  }

  override takeError(): number {
    const { error } = this;
    this.error = 0;
    return error;
  }

  receive(limit: number, peeks: boolean, blocks: boolean): Received | number {
    const { inbox } = this;
    if (this.peer === null && this.kind !== C.SOCK_DGRAM) return this.kind === C.SOCK_STREAM ? E.EINVAL : E.ENOTCONN;
    const isAtEnd = this.isShut.reading && (blocks || this.kind !== C.SOCK_DGRAM);
    if (inbox.length === 0) return this.takeError() || (isAtEnd ? END_OF_STREAM : E.EAGAIN);
    if (this.kind === C.SOCK_STREAM) return this.receiveStream(limit, peeks);
    const { bytes, rights, from } = peeks ? { ...inbox[0]!, rights: [] } : inbox.shift()!;
    if (!peeks) this.inboxBytes -= bytes.length;
    return {
      bytes: bytes.subarray(0, limit),
      length: bytes.length,
      rights,
      from: from.length > PATH.offset ? from : EMPTY,
    };
  }

  /** A read ends after data that came with descriptors, as on Linux. */
  private receiveStream(limit: number, peeks: boolean): Received {
    const parts: Uint8Array[] = [];
    let [length, rights] = [0, [] as readonly Description[]];
    for (const packet of this.inbox) {
      if (length === limit || rights.length > 0) break;
      const part = packet.bytes.subarray(0, limit - length);
      parts.push(part);
      length += part.length;
      rights = packet.rights;
      if (!peeks) [packet.bytes, packet.rights] = [packet.bytes.subarray(part.length), []];
    }
    while (this.inbox[0]?.bytes.length === 0) this.inbox.shift();
    if (!peeks) this.inboxBytes -= length;
    return { bytes: joined(parts), length, rights: peeks ? [] : rights };
  }

  send(bytes: Uint8Array, to: Uint8Array | null, thread: Thread, rights: readonly Description[] = []): number {
    const isStream = this.kind === C.SOCK_STREAM;
    const target = to !== null && this.kind === C.SOCK_DGRAM ? this.find(to, thread) : this.peer;
    if (target === null) return E.ENOTCONN;
    if (target.isClosed && this.kind === C.SOCK_DGRAM) return E.ECONNREFUSED;
    if (this.isShut.writing || target.isShut.reading) return E.EPIPE;
    if (!isStream && bytes.length > BUFFER_BYTES) return E.EMSGSIZE;
    if (isStream && bytes.length === 0) return 0;
    if (target.inboxBytes >= BUFFER_BYTES) return E.EAGAIN;
    const accepted = isStream ? bytes.subarray(0, BUFFER_BYTES - target.inboxBytes) : bytes;
    for (const description of rights) retain(description);
    target.inbox.push({ bytes: accepted, rights, from: isStream ? EMPTY : this.localAddress });
    target.inboxBytes += accepted.length;
    target.arrivals += 1;
    return accepted.length;
  }

  override shutDown(reading: boolean, writing: boolean): number {
    const { isShut, peer } = this;
    isShut.reading ||= reading;
    isShut.writing ||= writing;
    if (peer === null || this.kind === C.SOCK_DGRAM) return 0;
    peer.isShut.writing ||= reading;
    peer.isShut.reading ||= writing;
    return 0;
  }

  override close(): void {
    this.isClosed = true;
    this.shutDown(true, true);
    if (this.key !== null) this.kernel.unixSockets.delete(this.key);
    if (this.peer !== null && this.inbox.length > 0 && this.kind !== C.SOCK_DGRAM) this.peer.error = E.ECONNRESET;
    for (const { rights } of this.inbox.splice(0)) for (const description of rights) release(description);
    this.inboxBytes = 0;
    for (const waiting of this.backlog?.splice(0) ?? []) {
      waiting.peer!.error = E.ECONNRESET;
      waiting.close();
    }
  }
}
