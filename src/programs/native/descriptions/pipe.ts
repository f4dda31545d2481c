import { ByteQueue } from '../../os/net/byte-queue.ts';
import * as C from '../abi/constants.ts';
import { E } from '../errno.ts';
import { EMPTY } from '../memory.ts';
import { Description } from './description.ts';

/** A write of at most this size is never split. */
const ATOMIC_BYTES = 4096;

/** The buffer of a pipe or a FIFO. */
export class Pipe extends ByteQueue {
  capacity = 65_536;
  readers = 0;
  writers = 0;
  /** How often each end has been opened, so that the opening of a FIFO can wait for the other end. */
  readonly opened = { readers: 0, writers: 0 };
  writes = 0;
}

export class PipeEnd extends Description {
  override mode = C.S_IFIFO | 0o600;
  readonly pipe: Pipe;
  private readonly reads: boolean;
  private readonly writes: boolean;

  constructor(pipe: Pipe, flags: number) {
    super();
    this.pipe = pipe;
    this.flags = flags & (C.O_ACCMODE | C.O_NONBLOCK);
    this.reads = (flags & C.O_ACCMODE) !== C.O_WRONLY;
    this.writes = (flags & C.O_ACCMODE) !== 0;
    this.count(1);
    pipe.opened.readers += Number(this.reads);
    pipe.opened.writers += Number(this.writes);
  }

  private count(change: number): void {
    if (this.reads) this.pipe.readers += change;
    if (this.writes) this.pipe.writers += change;
  }

  get label(): string {
    return 'pipe';
  }

  override events(): number {
    const { length, capacity, readers, writers, opened } = this.pipe;
    const reading = (length > 0 ? C.POLLIN : 0) | (writers === 0 && opened.writers > 0 ? C.POLLHUP : 0);
    const writing = (length + ATOMIC_BYTES <= capacity ? C.POLLOUT : 0) | (readers === 0 ? C.POLLERR : 0);
    return (this.reads ? reading : 0) | (this.writes ? writing : 0);
  }

  override get inputEdge(): number {
    return this.pipe.writes;
  }

  override get unreadBytes(): number {
    return this.pipe.length;
  }

  override read(limit: number): Uint8Array | number {
    const { pipe } = this;
    if (!this.reads) return E.EBADF;
    return pipe.length > 0 ? pipe.take(limit) : pipe.writers > 0 && limit > 0 ? E.EAGAIN : EMPTY;
  }

  override write(bytes: Uint8Array): number {
    const { pipe } = this;
    if (!this.writes) return E.EBADF;
    if (bytes.length === 0) return 0;
    if (pipe.readers === 0) return E.EPIPE;
    const room = pipe.capacity - pipe.length;
    if (room < Math.min(bytes.length, ATOMIC_BYTES)) return E.EAGAIN;
    pipe.push(bytes.subarray(0, room));
    pipe.writes += 1;
    return Math.min(room, bytes.length);
  }

  override close(): void {
    this.count(-1);
  }
}
