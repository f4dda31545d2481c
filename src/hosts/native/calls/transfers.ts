/** Reading and writing, for every kind of descriptor. */
import { type Description, O } from '../descriptions/description.js';
import { Socket } from '../descriptions/socket.js';
import { E, reject } from '../errno.js';
import { DiskFile, FileDescription } from '../files/open-files.js';
import { NEVER } from '../kernel/scheduler.js';
import { SIG, SOURCE, sendSignal } from '../kernel/signals.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { lengthOf, longs, type Vector } from '../memory.js';
import { waitForSync } from './files.js';

export const MSG = { peek: 2, truncated: 0x20, dontWait: 0x40, waitAll: 0x100, noSignal: 0x4000 } as const;
/** The flags RWF_DSYNC and RWF_SYNC of pwritev2. */
const [WITH_DATA_SYNC, WITH_SYNC] = [2, 4];
/** How much sendfile and splice move in one call. */
const COPY_BYTES = 65_536;

export interface Transfer {
  /** The flags of send or recv. */
  readonly flags: number;
  readonly timeoutNs: number;
  /** How much has been transferred so far. */
  readonly done?: () => number;
}

export function waits(description: Description, flags: number): boolean {
  return !(description.flags & O.nonBlocking || flags & MSG.dontWait);
}

/** Repeats an operation until it does not return EAGAIN, unless the descriptor is non-blocking. */
export function persist(thread: Thread, description: Description, transfer: Transfer, operation: () => number): number {
  const { scheduler, clock } = thread.kernel;
  const { flags, timeoutNs, done } = transfer;
  if (!waits(description, flags)) return operation();
  const deadline = timeoutNs > 0 ? clock.ns + timeoutNs : NEVER;
  const poll = () => {
    const result = operation();
    return result !== E.EAGAIN ? result : clock.ns >= deadline ? done?.() || E.EAGAIN : undefined;
  };
  return scheduler.block(thread, {
    poll,
    deadline,
    timedOut: E.EAGAIN,
    restarts: timeoutNs === 0,
    endsOnContinue: timeoutNs > 0,
    partial: done,
  });
}

function read(thread: Thread, fd: number, vector: Vector): number {
  const { memory, kernel } = thread;
  const description = thread.at(fd);
  if (description instanceof FileDescription) {
    kernel.scheduler.isLoading = description.node.type === 'virtual';
    return memory.scatter(vector, description.read(lengthOf(vector)));
  }
  const timeoutNs = description instanceof Socket ? description.receiveTimeoutNs : 0;
  return persist(thread, description, { flags: 0, timeoutNs }, () => {
    const bytes = description.read(lengthOf(vector), thread);
    if (typeof bytes === 'number') return bytes;
    kernel.scheduler.hasChanged = true;
    return memory.scatter(vector, bytes);
  });
}

/** Offers bytes to a description until it has taken them all, or once if the call must not wait. */
export function writeAll(
  thread: Thread,
  description: Description,
  bytes: Uint8Array,
  flags: number,
  offer: (rest: Uint8Array) => number,
): number {
  const { kernel, process } = thread;
  let done = 0;
  const timeoutNs = description instanceof Socket ? description.sendTimeoutNs : 0;
  return persist(thread, description, { flags, timeoutNs, done: () => done }, () => {
    do {
      const count = offer(done === 0 ? bytes : bytes.subarray(done));
      if (count < bytes.length - done) description.outputEdge += 1;
      if (count === E.EPIPE && !(flags & MSG.noSignal))
        sendSignal(process, { number: SIG.PIPE, code: SOURCE.user, sender: process.id }, thread);
      if (count < 0) return count === E.EAGAIN ? count : done || count;
      kernel.scheduler.hasChanged = true;
      done += count;
    } while (done < bytes.length && waits(description, flags));
    return done;
  });
}

function afterWrite(thread: Thread, file: DiskFile, count: number, flags = 0): number {
  if (!(file.flags & O.dataSync || flags & (WITH_DATA_SYNC | WITH_SYNC))) return count;
  return waitForSync(thread, file.file.sync({ dataOnly: !(file.flags & O.sync || flags & WITH_SYNC) }), count);
}

function write(thread: Thread, fd: number, bytes: Uint8Array, flags = 0): number {
  const description = thread.at(fd);
  if (description instanceof DiskFile) return afterWrite(thread, description, description.write(bytes), flags);
  return writeAll(thread, description, bytes, 0, (rest) => description.write(rest, thread));
}

function seekable(thread: Thread, fd: number, offset: number): FileDescription {
  const file = thread.at(fd);
  return offset < 0 ? reject(E.EINVAL) : file instanceof FileDescription ? file : reject(E.ESPIPE);
}

function readAt(thread: Thread, fd: number, vector: Vector, offset: number): number {
  const file = seekable(thread, fd, offset);
  thread.kernel.scheduler.isLoading = file.node.type === 'virtual';
  return thread.memory.scatter(vector, file.readAt(offset, lengthOf(vector)));
}

function writeAt(thread: Thread, fd: number, bytes: Uint8Array, offset: number, flags = 0): number {
  const file = seekable(thread, fd, offset);
  return file instanceof DiskFile ? afterWrite(thread, file, file.writeAt(offset, bytes), flags) : E.EBADF;
}

/** Copies from a file, at the offsets that the pointers give or else at the descriptions' own positions. */
function copy(thread: Thread, from: number, fromAt: number, to: number, toAt: number, length: number): number {
  const { memory, kernel } = thread;
  const [source, target] = [thread.at(from), thread.at(to)];
  // Programs fall back to read and write after this error, because real files and sockets often cannot be spliced either.
  if (!(source instanceof FileDescription))
    return kernel.gaps.refuseProbe(thread.process, 'splicing from a pipe or socket', E.EINVAL);
  const offset = fromAt === 0 ? source.position : memory.long(fromAt);
  const bytes = source
    .readAt(offset, Math.min(length, target instanceof DiskFile ? 16 * COPY_BYTES : COPY_BYTES))
    .slice();
  const advance = (count: number) => {
    if (count > 0 && fromAt === 0) source.position += count;
    else if (count > 0) memory.put(fromAt, longs(memory.long(fromAt) + count));
    return count;
  };
  if (!(target instanceof DiskFile))
    return writeAll(thread, target, bytes, 0, (rest) => advance(target.write(rest, thread)));
  const count = advance(toAt === 0 ? target.write(bytes) : target.writeAt(memory.long(toAt), bytes));
  if (toAt !== 0) memory.put(toAt, longs(memory.long(toAt) + count));
  return afterWrite(thread, target, count);
}

export const TRANSFER_CALLS: Readonly<Record<string, Call>> = {
  read: (thread, fd, at, length) => read(thread, fd, [[at, length]]),
  readv: (thread, fd, at, count) => read(thread, fd, thread.memory.vector(at, count | 0)),
  pread64: (thread, fd, at, length, offset) => readAt(thread, fd, [[at, length]], offset),
  preadv: (thread, fd, at, count, offset) => readAt(thread, fd, thread.memory.vector(at, count | 0), offset),
  preadv2: (thread, fd, at, count, offset) => {
    const vector = thread.memory.vector(at, count | 0);
    return offset === -1 ? read(thread, fd, vector) : readAt(thread, fd, vector, offset);
  },
  write: (thread, fd, at, length) => write(thread, fd, thread.memory.gather([[at, length]])),
  writev: (thread, fd, at, count) => write(thread, fd, thread.memory.gather(thread.memory.vector(at, count | 0))),
  pwrite64: (thread, fd, at, length, offset) => writeAt(thread, fd, thread.memory.gather([[at, length]]), offset),
  pwritev: (thread, fd, at, count, offset) =>
    writeAt(thread, fd, thread.memory.gather(thread.memory.vector(at, count | 0)), offset),
  pwritev2: (thread, fd, at, count, offset, _high, flags) => {
    const bytes = thread.memory.gather(thread.memory.vector(at, count | 0));
    return offset === -1 ? write(thread, fd, bytes, flags) : writeAt(thread, fd, bytes, offset, flags);
  },
  sendfile: (thread, to, from, fromAt, length) => copy(thread, from, fromAt, to, 0, length),
  copy_file_range: copy,
  splice: copy,
};
