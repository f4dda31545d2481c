import * as C from '../abi/constants.ts';
import { readInteger } from '../abi/struct.ts';
import { Sockaddr } from '../abi/structs.ts';
import { E } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';
import { EMPTY } from '../memory.ts';
import { Description } from './description.ts';

export function familyOf(address: Uint8Array): number {
  return readInteger(address, Sockaddr.fields.sa_family);
}

/** One result of reading from a socket. */
export interface Received {
  readonly bytes: Uint8Array;
  /** The full length of a datagram, which may be more than fitted. */
  readonly length: number;
  /** The sender's `sockaddr`, if the socket is not a stream. */
  readonly from?: Uint8Array;
  /** The descriptions that came with the data. The receiver takes over one reference to each. */
  readonly rights?: readonly Description[];
}

export const END_OF_STREAM: Received = { bytes: EMPTY, length: 0 };

/** A socket of any family. Addresses are the bytes of a `sockaddr`, and results may be negative error numbers. */
export abstract class Socket extends Description {
  override mode = C.S_IFSOCK | 0o777;
  readonly family: number;
  readonly kind: number;
  /** The options that the program has set, by name. */
  options = new Map<string, Uint8Array>();
  receiveTimeoutNs = 0;
  sendTimeoutNs = 0;
  /** How long `close` waits for `unsentBytes` to reach 0. */
  lingerNs = 0;

  constructor(family: number, kind: number) {
    super();
    this.family = family;
    this.kind = kind;
    this.raisesSigpipe = kind !== C.SOCK_DGRAM;
  }

  abstract get localAddress(): Uint8Array;
  /** Null unless the socket is connected. */
  abstract get peerAddress(): Uint8Array | null;
  abstract bind(address: Uint8Array, thread: Thread): number;
  /** Returns EINPROGRESS if the caller must wait until the socket is writable, and EAGAIN if it must try again. */
  abstract connect(address: Uint8Array, thread: Thread): number;
  abstract receive(limit: number, peeks: boolean, blocks: boolean): Received | number;
  abstract send(bytes: Uint8Array, to: Uint8Array | null, thread: Thread, rights?: readonly Description[]): number;

  /** What accept reports, even if the connection has ended in the queue. */
  get lastPeerAddress(): Uint8Array | null {
    return this.peerAddress;
  }

  get isListening(): boolean {
    return false;
  }

  /** The result of SIOCOUTQ. */
  get unsentBytes(): number {
    return 0;
  }

  listen(_thread: Thread, _backlog: number): number {
    return E.EOPNOTSUPP;
  }

  accept(): Socket | number {
    return E.EOPNOTSUPP;
  }

  shutDown(_reading: boolean, _writing: boolean): number {
    return E.ENOTCONN;
  }

  /** Returns and clears the pending error, or returns 0. */
  takeError(): number {
    return 0;
  }

  /** Called after `options` has changed. */
  applyOptions(): void {}

  override read(limit: number): Uint8Array | number {
    if (limit === 0) return EMPTY;
    const received = this.receive(limit, false, !(this.flags & C.O_NONBLOCK));
    return typeof received === 'number' ? received : received.bytes;
  }

  override write(bytes: Uint8Array, thread: Thread): number {
    return this.send(bytes, null, thread);
  }
}
