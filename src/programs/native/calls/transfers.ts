/** Reading and writing, for every kind of descriptor. */

import type { Sync } from '../../os/fs/storage.ts';
import * as C from '../abi/constants.ts';
import { DatagramSocket } from '../descriptions/datagram-socket.ts';
import type { Description } from '../descriptions/description.ts';
import { Socket } from '../descriptions/socket.ts';
import { E, reject } from '../errno.ts';
import { mountOf } from '../files/mounts.ts';
import { DiskFile, FileDescription } from '../files/open-files.ts';
import { Device } from '../files/special-files.ts';
import { NEVER } from '../kernel/scheduler.ts';
import { sendSignal } from '../kernel/signals.ts';
import type { Thread } from '../kernel/tasks.ts';
import { hasAll, lengthOf, longs, type Vector } from '../memory.ts';
import { allFlags, anyOf, type Declarations, int, long, pointer, syscall, unused } from './declaration.ts';
import { waitForSyncs } from './files.ts';

/** How much sendfile and splice move in one call. */
const COPY_BYTES = { toFile: 2 ** 20, toStream: 2 ** 16 };
/** The logical block size of the disk, to which O_DIRECT requires addresses, lengths and offsets to be aligned. */
const DIRECT_ALIGNMENT = 512;
/** The offset with which preadv2 and pwritev2 use the file's position. */
const AT_POSITION = -1;

export interface Transfer {
  /** The flags of send or recv. */
  readonly flags: number;
  readonly timeoutNs: number;
  /** How much has been transferred so far. */
  readonly done?: () => number;
}

export function waits(description: Description, flags: number): boolean {
  return !(description.flags & C.O_NONBLOCK || flags & C.MSG_DONTWAIT);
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
    holds: description,
  });
}

/** Whether transfers go to the disk instead of the page cache. A file in memory has no disk. */
export function isDirect({ flags, node }: FileDescription): boolean {
  return (flags & C.O_DIRECT) !== 0 && node.type === 'file' && !node.isVolatile;
}

export function requireAlignment(file: FileDescription, vector: Vector, offset: number): void {
  if (!isDirect(file) || lengthOf(vector) === 0) return;
  if ([offset, ...vector.flat()].some((number) => number % DIRECT_ALIGNMENT !== 0)) reject(E.EINVAL);
}

/** Only files and devices accept an offset. */
function descriptionFor(thread: Thread, fd: number, offset: number | null): Description {
  if (offset === null) return thread.at(fd);
  const description = offset < 0 ? reject(E.EINVAL) : thread.at(fd);
  return description instanceof FileDescription || description instanceof Device ? description : reject(E.ESPIPE);
}

/** @param offset null to use and advance the position */
function read(thread: Thread, fd: number, vector: Vector, offset: number | null): number {
  const { memory, kernel } = thread;
  const description = descriptionFor(thread, fd, offset);
  if (description instanceof FileDescription) {
    kernel.scheduler.isLoading = description.node.type === 'virtual';
    const at = offset ?? description.position;
    const bytes = description.readAt(at, lengthOf(vector));
    if (bytes.length > 0) requireAlignment(description, vector, at);
    const count = memory.scatter(vector, bytes);
    if (offset === null) description.position += count;
    return count;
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
  if (flags & C.MSG_MORE && description instanceof DatagramSocket) kernel.gaps.refuseForGood('UDP with MSG_MORE');
  let done = 0;
  const timeoutNs = description instanceof Socket ? description.sendTimeoutNs : 0;
  return persist(thread, description, { flags, timeoutNs, done: () => done }, () => {
    do {
      const count = offer(done === 0 ? bytes : bytes.subarray(done));
      if (count < bytes.length - done) description.outputEdge += 1;
      if (count === E.EPIPE && description.raisesSigpipe && !(flags & C.MSG_NOSIGNAL))
        sendSignal(process, { number: C.SIGPIPE, code: C.SI_USER, sender: process.id }, thread);
      if (count < 0) return count === E.EAGAIN ? count : done || count;
      kernel.scheduler.hasChanged = true;
      done += count;
    } while (done < bytes.length && waits(description, flags));
    return done;
  });
}

/** With O_DSYNC or O_SYNC, a write waits for its own pages. Other dirty pages of the file stay unsynced. */
export function syncAfterWrite(file: DiskFile, at: number, length: number, flags: number): Sync | null {
  const syncsMetadata = hasAll(file.flags, C.O_SYNC) || (flags & C.RWF_SYNC) !== 0;
  if (length === 0 || !(syncsMetadata || file.flags & C.O_DSYNC || flags & C.RWF_DSYNC)) return null;
  return file.file.sync({ dataOnly: !syncsMetadata, range: { at, length } });
}

function afterWrite(thread: Thread, file: DiskFile, at: number, length: number, flags = 0): number {
  const sync = syncAfterWrite(file, at, length, flags);
  return sync === null ? length : waitForSyncs(thread, [sync], length);
}

/** @param offset null to use and advance the position */
function write(thread: Thread, fd: number, vector: Vector, offset: number | null, flags = 0): number {
  const target = descriptionFor(thread, fd, offset);
  const bytes = thread.memory.gather(vector);
  if (!(target instanceof DiskFile)) return writeAll(thread, target, bytes, 0, (rest) => target.write(rest, thread));
  // When appending, Linux ignores even an explicit offset.
  const at = target.flags & C.O_APPEND || flags & C.RWF_APPEND ? target.size : (offset ?? target.position);
  if (target.isWritable) requireAlignment(target, vector, at);
  const count = target.writeAt(at, bytes);
  if (offset === null && count > 0) target.position = at + count;
  return afterWrite(thread, target, at, count, flags);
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
    .readAt(offset, Math.min(length, target instanceof DiskFile ? COPY_BYTES.toFile : COPY_BYTES.toStream))
    .slice();
  const advance = (count: number) => {
    if (count > 0 && fromAt === 0) source.position += count;
    else if (count > 0) memory.put(fromAt, longs(memory.long(fromAt) + count));
    return count;
  };
  if (!(target instanceof DiskFile))
    return writeAll(thread, target, bytes, 0, (rest) => advance(target.write(rest, thread)));
  if (target.flags & C.O_APPEND) return E.EINVAL;
  const at = toAt === 0 ? target.position : memory.long(toAt);
  const count = advance(target.writeAt(at, bytes));
  if (toAt === 0) target.position = at + count;
  else memory.put(toAt, longs(at + count));
  return afterWrite(thread, target, at, count);
}

function copyFileRange(thread: Thread, from: number, fromAt: number, to: number, toAt: number, length: number): number {
  const source = thread.at(from);
  const target = thread.at(to);
  if (!(source instanceof FileDescription && target instanceof FileDescription)) return E.EINVAL;
  if (target.flags & C.O_APPEND) return E.EBADF;
  return mountOf(source.node) === mountOf(target.node) ? copy(thread, from, fromAt, to, toAt, length) : E.EXDEV;
}

const PERFORMANCE = 'it only affects performance';
const BUFFER = { fd: int, buf: pointer, count: long };
const VECTOR = { fd: int, iov: pointer, iovcnt: int };
const VECTOR_WITH_FLAGS = {
  ...VECTOR,
  offset: long,
  offset_high: unused('only 32-bit programs need it'),
  flags: anyOf({
    implemented: ['RWF_DSYNC', 'RWF_SYNC', 'RWF_APPEND'],
    ignored: { RWF_HIPRI: PERFORMANCE },
    missing: ['RWF_NOWAIT'],
    isProbed: true,
    error: E.EOPNOTSUPP,
  }),
};
const RANGES = { fd_in: int, off_in: pointer, fd_out: int, off_out: pointer, len: long };
const SPLICE_FLAGS = anyOf({
  ignored: { SPLICE_F_MOVE: PERFORMANCE, SPLICE_F_MORE: PERFORMANCE, SPLICE_F_GIFT: PERFORMANCE },
  missing: ['SPLICE_F_NONBLOCK'],
  isProbed: true,
});
const FROM_FILES = 'Any source but a file is a gap.';

export const TRANSFER_CALLS: Declarations = {
  read: syscall(BUFFER, (thread, fd, buf, count) => read(thread, fd, [[buf, count]], null)),
  readv: syscall(VECTOR, (thread, fd, iov, iovcnt) => read(thread, fd, thread.memory.vector(iov, iovcnt), null)),
  pread64: syscall({ ...BUFFER, offset: long }, (thread, fd, buf, count, offset) =>
    read(thread, fd, [[buf, count]], offset),
  ),
  preadv: syscall({ ...VECTOR, offset: long }, (thread, fd, iov, iovcnt, offset) =>
    read(thread, fd, thread.memory.vector(iov, iovcnt), offset),
  ),
  preadv2: syscall(VECTOR_WITH_FLAGS, (thread, fd, iov, iovcnt, offset) =>
    read(thread, fd, thread.memory.vector(iov, iovcnt), offset === AT_POSITION ? null : offset),
  ),

  write: syscall(BUFFER, (thread, fd, buf, count) => write(thread, fd, [[buf, count]], null)),
  writev: syscall(VECTOR, (thread, fd, iov, iovcnt) => write(thread, fd, thread.memory.vector(iov, iovcnt), null)),
  pwrite64: syscall({ ...BUFFER, offset: long }, (thread, fd, buf, count, offset) =>
    write(thread, fd, [[buf, count]], offset),
  ),
  pwritev: syscall({ ...VECTOR, offset: long }, (thread, fd, iov, iovcnt, offset) =>
    write(thread, fd, thread.memory.vector(iov, iovcnt), offset),
  ),
  pwritev2: syscall(VECTOR_WITH_FLAGS, (thread, fd, iov, iovcnt, offset, _high, flags) =>
    write(thread, fd, thread.memory.vector(iov, iovcnt), offset === AT_POSITION ? null : offset, flags),
  ),

  sendfile: syscall(
    { out_fd: int, in_fd: int, offset: pointer, count: long },
    (thread, to, from, offset, count) => copy(thread, from, offset, to, 0, count),
    FROM_FILES,
  ),
  copy_file_range: syscall({ ...RANGES, flags: allFlags() }, copyFileRange),
  splice: syscall({ ...RANGES, flags: SPLICE_FLAGS }, copy, FROM_FILES),
};
