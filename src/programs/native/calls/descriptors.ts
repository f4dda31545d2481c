import { PAGE_BYTES } from '../../os/fs/image.ts';
import * as C from '../abi/constants.ts';
import type { Description } from '../descriptions/description.ts';
import { EventCounter } from '../descriptions/notifications.ts';
import { Pipe, PipeEnd } from '../descriptions/pipe.ts';
import { Socket } from '../descriptions/socket.ts';
import { E } from '../errno.ts';
import { FileDescription } from '../files/open-files.ts';
import type { Thread } from '../kernel/tasks.ts';
import { ints } from '../memory.ts';
import { allFlags, anyOf, type Declarations, int, long, oneOf, pointer, syscall, uint } from './declaration.ts';
import { IOCTL } from './ioctl.ts';
import { lockRecord } from './locks.ts';

const CHANGEABLE_FLAGS = C.O_NONBLOCK | C.O_APPEND | C.O_DIRECT;
/** Linux sets this flag on every file of a 64-bit process. The C library defines O_LARGEFILE as 0. */
const LARGE_FILE = 0x8000;
/** The default of /proc/sys/fs/pipe-max-size. */
const LARGEST_PIPE = 2 ** 20;

/** @param flags may contain O_NONBLOCK and O_CLOEXEC. Flags such as SOCK_CLOEXEC and EFD_NONBLOCK have the same values. */
export function addDescriptor({ process }: Thread, description: Description, flags: number): number {
  description.flags |= flags & C.O_NONBLOCK;
  return process.descriptors.add(description, { closesOnExec: (flags & C.O_CLOEXEC) !== 0 });
}

function close(thread: Thread, fd: number): number {
  const { kernel, process } = thread;
  const description = thread.at(fd);
  // Closing any descriptor of a file releases the record locks that the process has on it.
  if (description instanceof FileDescription) kernel.locks.release(process, description.node);
  if (description instanceof FileDescription && description.node.type === 'virtual') kernel.scheduler.isLoading = true;
  else kernel.scheduler.hasChanged = true;
  process.descriptors.close(fd);
  return 0;
}

/** With SO_LINGER, closing the last descriptor of a socket waits until the peer has acknowledged its data. */
function closeAndLinger(thread: Thread, fd: number): number {
  const socket = thread.at(fd);
  close(thread, fd);
  if (!(socket instanceof Socket) || socket.lingerNs === 0 || socket.references > 0) return 0;
  const { scheduler, clock } = thread.kernel;
  const poll = () => (socket.unsentBytes === 0 ? 0 : undefined);
  return scheduler.block(thread, { poll, deadline: clock.ns + socket.lingerNs, interrupted: 0 });
}

function duplicate(thread: Thread, from: number, to: number, closesOnExec: boolean): number {
  const { descriptors } = thread.process;
  const description = thread.at(from);
  if (to < 0 || to >= descriptors.limit) return E.EBADF;
  if (from === to) return to;
  if (descriptors.find(to) !== undefined) close(thread, to);
  descriptors.set(to, description, closesOnExec);
  return to;
}

/** Adds two descriptors or none, and stores their numbers in the program's array. */
export function addPair(thread: Thread, first: Description, second: Description, flags: number, array: number): number {
  const { descriptors } = thread.process;
  descriptors.lowestFree(descriptors.lowestFree() + 1);
  return thread.memory.put(array, ints(addDescriptor(thread, first, flags), addDescriptor(thread, second, flags)));
}

function pipe(thread: Thread, pipefd: number, flags: number): number {
  const buffer = new Pipe();
  return addPair(thread, new PipeEnd(buffer, C.O_RDONLY), new PipeEnd(buffer, C.O_WRONLY), flags, pipefd);
}

function eventfd(thread: Thread, initval: number, flags: number): number {
  return addDescriptor(thread, new EventCounter(initval, (flags & C.EFD_SEMAPHORE) !== 0), flags);
}

function closeRange(thread: Thread, first: number, last: number, flags: number): number {
  const { descriptors, threads } = thread.process;
  if (first > last) return E.EINVAL;
  if (flags & C.CLOSE_RANGE_UNSHARE && threads.length > 1)
    return thread.kernel.gaps.refuse(thread.process, 'a thread with its own descriptors', E.EINVAL);
  for (const [fd] of descriptors.entries()) {
    if (fd < first || fd > last) continue;
    if (flags & C.CLOSE_RANGE_CLOEXEC) descriptors.setClosesOnExec(fd, true);
    else close(thread, fd);
  }
  return 0;
}

function setStatusFlags({ kernel, process }: Thread, description: Description, flags: number): number {
  if (flags & C.O_DIRECT && description instanceof PipeEnd)
    return kernel.gaps.refuse(process, 'a pipe with O_DIRECT', E.EINVAL);
  if (flags & C.O_ASYNC) kernel.gaps.refuseProbe(process, 'SIGIO', 0);
  description.flags = (description.flags & ~CHANGEABLE_FLAGS) | (flags & CHANGEABLE_FLAGS);
  return 0;
}

/** Linux rounds the size up to a power of two. */
function resizePipe(buffer: Pipe, size: number): number {
  if (size > LARGEST_PIPE) return E.EPERM;
  let capacity = PAGE_BYTES;
  while (capacity < size) capacity *= 2;
  if (capacity < buffer.length) return E.EBUSY;
  buffer.capacity = capacity;
  return capacity;
}

function fcntl(thread: Thread, fd: number, cmd: number, arg: number): number {
  const { descriptors } = thread.process;
  const description = thread.at(fd);
  // The argument is a pointer for the commands on locks, and a 32-bit integer for all others.
  const value = arg >>> 0;
  switch (cmd) {
    case C.F_DUPFD:
    case C.F_DUPFD_CLOEXEC:
      if (value >= descriptors.limit) return E.EINVAL;
      return descriptors.add(description, { lowest: value, closesOnExec: cmd === C.F_DUPFD_CLOEXEC });
    case C.F_GETFD:
      return descriptors.closesOnExec(fd) ? C.FD_CLOEXEC : 0;
    case C.F_SETFD:
      descriptors.setClosesOnExec(fd, (value & C.FD_CLOEXEC) !== 0);
      return 0;
    case C.F_GETFL:
      return description.flags | (description instanceof FileDescription ? LARGE_FILE : 0);
    case C.F_SETFL:
      return setStatusFlags(thread, description, value);
    case C.F_GETPIPE_SZ:
      return description instanceof PipeEnd ? description.pipe.capacity : E.EBADF;
    case C.F_SETPIPE_SZ:
      return description instanceof PipeEnd ? resizePipe(description.pipe, value) : E.EBADF;
    case C.F_SETOWN:
    case C.F_SET_RW_HINT:
      return 0;
    default:
      return lockRecord(thread, description, cmd, arg);
  }
}

const FCNTL_COMMAND = oneOf({
  implemented: [
    'F_DUPFD',
    'F_DUPFD_CLOEXEC',
    'F_GETFD',
    'F_SETFD',
    'F_GETFL',
    'F_SETFL',
    'F_GETPIPE_SZ',
    'F_SETPIPE_SZ',
    'F_GETLK',
    'F_SETLK',
    'F_SETLKW',
    'F_OFD_GETLK',
    'F_OFD_SETLK',
    'F_OFD_SETLKW',
  ],
  ignored: { F_SETOWN: 'it needs O_ASYNC, which is a gap', F_SET_RW_HINT: 'it only affects performance' },
  missing: ['F_NOTIFY', 'F_SETLEASE', 'F_ADD_SEALS'],
  isProbed: true,
});
const PIPE_FLAGS = anyOf({ implemented: ['O_CLOEXEC', 'O_NONBLOCK'], missing: ['O_DIRECT'], others: 'invalid' });

export const DESCRIPTOR_CALLS: Declarations = {
  close: syscall({ fd: int }, closeAndLinger),
  close_range: syscall(
    { first: uint, last: uint, flags: allFlags('CLOSE_RANGE_CLOEXEC', 'CLOSE_RANGE_UNSHARE') },
    closeRange,
  ),
  dup: syscall({ oldfd: int }, (thread, oldfd) => thread.process.descriptors.add(thread.at(oldfd))),
  dup2: syscall({ oldfd: int, newfd: int }, (thread, oldfd, newfd) => duplicate(thread, oldfd, newfd, false)),
  dup3: syscall({ oldfd: int, newfd: int, flags: allFlags('O_CLOEXEC') }, (thread, oldfd, newfd, flags) =>
    oldfd === newfd ? E.EINVAL : duplicate(thread, oldfd, newfd, flags === C.O_CLOEXEC),
  ),
  pipe: syscall({ pipefd: pointer }, pipe),
  pipe2: syscall({ pipefd: pointer, flags: PIPE_FLAGS }, pipe),
  eventfd: syscall({ initval: uint }, eventfd),
  eventfd2: syscall({ initval: uint, flags: allFlags('EFD_CLOEXEC', 'EFD_NONBLOCK', 'EFD_SEMAPHORE') }, eventfd),
  fcntl: syscall({ fd: int, cmd: FCNTL_COMMAND, arg: long }, fcntl),
  ioctl: IOCTL,
};
