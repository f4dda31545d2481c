import { ipOf } from '../../../os/net/names.js';
import { type Description, O } from '../descriptions/description.js';
import { bytesOfIp, interfacesOf } from '../descriptions/netlink.js';
import { EventCounter } from '../descriptions/notifications.js';
import { Pipe, PipeEnd } from '../descriptions/pipe.js';
import { FAMILY, Socket } from '../descriptions/socket.js';
import { E } from '../errno.js';
import { FileDescription } from '../files/open-files.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { bytesOf, ints, joined } from '../memory.js';
import { lockRecord } from './locks.js';

const CHANGEABLE_FLAGS = O.nonBlocking | O.append | O.direct;
/** The types of the ioctls for the flags and extents of files, such as FS_IOC_GETFLAGS and FS_IOC_FSGETXATTR. */
const FILE_SYSTEM_REQUESTS = [0x66, 0x58];
const LARGE_FILE = 0x8000;

/** @param flags may contain O_NONBLOCK and O_CLOEXEC */
export function addDescriptor({ process }: Thread, description: Description, flags: number): number {
  description.flags |= flags & O.nonBlocking;
  return process.descriptors.add(description, { closesOnExec: (flags & O.closeOnExec) !== 0 });
}

function close(thread: Thread, fd: number): number {
  const { kernel, process } = thread;
  const description = thread.at(fd);
  // Closing any descriptor of a file releases the record locks that the process has on it.
  if (description instanceof FileDescription) kernel.locks.release(process, description.node);
  if (description instanceof FileDescription && description.node.type === 'virtual') kernel.scheduler.isLoading = true;
  else kernel.scheduler.hasChanged = true;
  process.descriptors.close(fd | 0);
  return 0;
}

/** With SO_LINGER, closing the last descriptor of a socket waits until the peer has acknowledged its data. */
const closeAndLinger: Call = (thread, fd) => {
  const socket = thread.at(fd);
  close(thread, fd);
  if (!(socket instanceof Socket) || socket.lingerNs === 0 || socket.references > 0) return 0;
  const { scheduler, clock } = thread.kernel;
  const poll = () => (socket.unsentBytes === 0 ? 0 : undefined);
  return scheduler.block(thread, { poll, deadline: clock.ns + socket.lingerNs, interrupted: 0 });
};

function duplicate(thread: Thread, from: number, to: number, closesOnExec: boolean): number {
  const { descriptors } = thread.process;
  const description = thread.at(from);
  if (to < 0 || to >= descriptors.limit) return E.EBADF;
  if (from === to) return to;
  if (descriptors.find(to) !== undefined) close(thread, to);
  descriptors.set(to, description, closesOnExec);
  return to;
}

const pipe: Call = (thread, at, flags) => {
  const buffer = new Pipe();
  return thread.memory.put(
    at,
    ints(...[0, O.writeOnly].map((access) => addDescriptor(thread, new PipeEnd(buffer, access), flags))),
  );
};

const fcntl: Call = (thread, given, command, argument) => {
  const [fd, description, { descriptors }] = [given | 0, thread.at(given), thread.process];
  switch (command | 0) {
    case 0: // F_DUPFD
    case 1030: // F_DUPFD_CLOEXEC
      if (argument >>> 0 >= descriptors.limit) return E.EINVAL;
      return descriptors.add(description, { lowest: argument | 0, closesOnExec: (command | 0) !== 0 });
    case 1: // F_GETFD
      return Number(descriptors.closesOnExec(fd));
    case 2: // F_SETFD
      descriptors.setClosesOnExec(fd, (argument & 1) !== 0);
      return 0;
    case 3: // F_GETFL
      return description.flags | (description instanceof FileDescription ? LARGE_FILE : 0);
    case 4: // F_SETFL
      description.flags = (description.flags & ~CHANGEABLE_FLAGS) | (argument & CHANGEABLE_FLAGS);
      return 0;
    case 5: // F_GETLK, F_SETLK and F_SETLKW, and their forms for open file descriptions
    case 6:
    case 7:
    case 36:
    case 37:
    case 38:
      return lockRecord(thread, description, command | 0, argument);
    case 8: // F_SETOWN
      return thread.kernel.gaps.refuseProbe(thread.process, 'SIGIO', 0);
    case 1031: // F_SETPIPE_SZ
    case 1032: // F_GETPIPE_SZ
      if (!(description instanceof PipeEnd)) return E.EBADF;
      if ((command | 0) === 1031)
        description.pipe.capacity = Math.max(4096, 1 << (32 - Math.clz32((argument | 0) - 1)));
      return description.pipe.capacity;
    case 1036: // F_SET_RW_HINT
      return 0;
    default:
      return thread.kernel.gaps.refuseProbe(thread.process, `the fcntl command ${command | 0}`, E.EINVAL);
  }
};

/** Answers the requests of netdevice(7). */
function describeInterface({ memory, kernel, process }: Thread, request: number, at: number): number {
  const interfaces = interfacesOf(ipOf(kernel.parts.sockets.net.id));
  const address = (ip: number) => joined([ints(FAMILY.inet), bytesOfIp(ip)], 16);
  const label = (name: string) => joined([bytesOf(name)], 16);
  if (request === 0x8912) {
    const records = joined(interfaces.map(({ name, ip }) => joined([label(name), address(ip)], 40)));
    return memory.offer(memory.long(at + 8), records) + memory.put(at, ints(records.length));
  }
  const found = interfaces.find(({ name, index }) =>
    request === 0x8910 ? index === memory.int(at + 16) : name === memory.text(at),
  );
  if (found === undefined) return E.ENODEV;
  if (request === 0x8910) return memory.put(at, label(found.name));
  const answers: Readonly<Record<number, Uint8Array>> = {
    35091: ints(found.flags),
    35093: address(found.ip),
    35097: address(found.ip | 0xffffff),
    35099: address(0xff000000),
    35105: ints(found.mtu),
    35111: joined([ints(found.hardwareType).subarray(0, 2), found.hardwareAddress], 16),
    35123: ints(found.index),
  };
  const answer = answers[request];
  return answer
    ? memory.put(at + 16, answer)
    : kernel.gaps.refuseProbe(process, `the ioctl 0x${request.toString(16)}`, E.EINVAL);
}

const ioctl: Call = (thread, fd, given, at) => {
  const { memory, process, kernel } = thread;
  const [description, request] = [thread.at(fd), given >>> 0];
  switch (request) {
    case 0x5421: // FIONBIO
      description.flags = (description.flags & ~O.nonBlocking) | (memory.int(at) ? O.nonBlocking : 0);
      return 0;
    case 0x5450: // FIONCLEX
    case 0x5451: // FIOCLEX
      process.descriptors.setClosesOnExec(fd | 0, request === 0x5451);
      return 0;
    case 0x5452: // FIOASYNC
      return kernel.gaps.refuseProbe(process, 'SIGIO', 0);
    case 0x541b: // FIONREAD
      return description.unreadBytes === null ? E.ENOTTY : memory.put(at, ints(description.unreadBytes));
    default:
      if (description instanceof FileDescription && FILE_SYSTEM_REQUESTS.includes((request >> 8) & 0xff))
        return kernel.gaps.refuseProbe(process, `the ioctl 0x${request.toString(16)}`, E.ENOTTY);
      if (!(description instanceof Socket)) return E.ENOTTY;
      if (request === 0x5411) return memory.put(at, ints(description.unsentBytes)); // SIOCOUTQ
      // SIOCATMARK is never true, because urgent data is refused.
      if (request === 0x8905) return memory.put(at, ints(0));
      if (request >> 8 !== 0x89) return E.ENOTTY;
      // The other requests of this type, such as SIOCGSTAMP and SIOCOUTQNSD, have no `ifreq`.
      return request >= 0x8910 && request !== 0x894b
        ? describeInterface(thread, request, at)
        : kernel.gaps.refuse(process, `the ioctl 0x${request.toString(16)}`, E.ENOTTY);
  }
};

export const DESCRIPTOR_CALLS: Readonly<Record<string, Call>> = {
  close: closeAndLinger,
  close_range: (thread, first, last, flags) => {
    const { descriptors } = thread.process;
    for (const [fd] of descriptors.entries()) {
      if (fd < first >>> 0 || fd > last >>> 0) continue;
      if (flags & 4) descriptors.setClosesOnExec(fd, true);
      else close(thread, fd);
    }
    return 0;
  },
  dup: (thread, fd) => thread.process.descriptors.add(thread.at(fd)),
  dup2: (thread, from, to) => duplicate(thread, from | 0, to | 0, false),
  dup3: (thread, from, to, flags) =>
    (from | 0) === (to | 0) ? E.EINVAL : duplicate(thread, from | 0, to | 0, (flags & O.closeOnExec) !== 0),
  pipe: (thread, at) => pipe(thread, at, 0, 0, 0, 0, 0),
  pipe2: pipe,
  eventfd: (thread, value) => addDescriptor(thread, new EventCounter(value >>> 0, false), 0),
  eventfd2: (thread, value, flags) => addDescriptor(thread, new EventCounter(value >>> 0, (flags & 1) !== 0), flags),
  fcntl,
  ioctl,
};
