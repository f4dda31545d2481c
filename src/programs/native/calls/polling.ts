import { release, retain } from '../../os/descriptors.ts';
import * as C from '../abi/constants.ts';
import { readInteger, writeInteger } from '../abi/struct.ts';
import { EpollEvent, Pollfd } from '../abi/structs.ts';
import { reportedEvents } from '../descriptions/description.ts';
import { Epoll } from '../descriptions/epoll.ts';
import { E, reject } from '../errno.ts';
import { FileDescription } from '../files/open-files.ts';
import { Device } from '../files/special-files.ts';
import { NEVER } from '../kernel/scheduler.ts';
import { maskAt } from '../kernel/signals.ts';
import type { Thread } from '../kernel/tasks.ts';
import { deadlineAfter, MICROSECONDS, NANOSECONDS, timeOf } from '../kernel/time.ts';
import { joined } from '../memory.ts';
import { allFlags, allValues, type Declarations, int, pointer, syscall, uint } from './declaration.ts';
import { addDescriptor } from './descriptors.ts';

/** The events that make a descriptor ready in `readfds`, `writefds` and `exceptfds`. Urgent data never arrives. */
const SELECTED_EVENTS = [C.POLLIN | C.POLLHUP | C.POLLERR, C.POLLOUT | C.POLLERR, 0];

const afterMs = ({ kernel }: Thread, ms: number) => (ms < 0 ? NEVER : kernel.clock.ns + ms * 1e6);

function poll(thread: Thread, at: number, count: number, deadline: number): number {
  const { memory, process, kernel } = thread;
  if (count > process.descriptors.limit) return E.EINVAL;
  const bytes = memory.bytes(at, count * Pollfd.size);
  const { fields } = Pollfd;
  const check = () => {
    let ready = 0;
    for (let offset = 0; offset < bytes.length; offset += Pollfd.size) {
      const fd = readInteger(bytes, fields.fd, offset);
      const current = fd < 0 ? 0 : (process.descriptors.find(fd)?.events(thread) ?? C.POLLNVAL);
      const events = reportedEvents(current, readInteger(bytes, fields.events, offset));
      writeInteger(bytes, fields.revents, events, offset);
      if (events !== 0) ready += 1;
    }
    return ready || undefined;
  };
  return kernel.scheduler.block(thread, { poll: check, deadline, onEnd: () => memory.put(at, bytes) });
}

function descriptorsIn(bits: Uint8Array, count: number): readonly number[] {
  const descriptors: number[] = [];
  for (let fd = 0; fd < Math.min(count, bits.length * C.CHAR_BIT); fd += 1)
    if (bits[Math.floor(fd / C.CHAR_BIT)]! & (1 << (fd % C.CHAR_BIT))) descriptors.push(fd);
  return descriptors;
}

function select(thread: Thread, count: number, addresses: readonly number[], timeoutAt: number, unit: number): number {
  const { memory, kernel } = thread;
  if (count < 0) return E.EINVAL;
  const deadline = deadlineAfter(thread, timeoutAt, unit);
  const wanted = addresses.map((at) => memory.bytes(at, at === 0 ? 0 : Math.ceil(count / C.CHAR_BIT)));
  const found = wanted.map(({ length }) => new Uint8Array(length));
  const watched = wanted.flatMap((bits, set) =>
    descriptorsIn(bits, count).map((fd) => ({ set, fd, description: thread.at(fd) })),
  );
  // Linux keeps the files open during the call, so a close by another thread does not end it. When the call ends for
  // another reason, a closed descriptor counts as ready.
  for (const { description } of watched) retain(description);
  let ready = 0;
  const check = () => {
    const isWoken = watched.some(({ set, description }) => description.events(thread) & SELECTED_EVENTS[set]!);
    if (!isWoken && kernel.clock.ns < deadline) return undefined;
    for (const { set, fd } of watched) {
      const current = thread.process.descriptors.find(fd);
      if (current != null && !(current.events(thread) & SELECTED_EVENTS[set]!)) continue;
      found[set]![Math.floor(fd / C.CHAR_BIT)]! |= 1 << (fd % C.CHAR_BIT);
      ready += 1;
    }
    return ready || undefined;
  };
  const onEnd = () => {
    for (const { description } of watched) {
      release(description);
      kernel.scheduler.hasChanged ||= description.references === 0;
    }
    if (deadline !== NEVER) memory.put(timeoutAt, timeOf(Math.max(0, deadline - kernel.clock.ns), unit));
    // After a signal, the sets are unchanged.
    if (ready > 0 || deadline <= kernel.clock.ns)
      for (const [index, at] of addresses.entries()) memory.put(at, found[index]!);
  };
  return kernel.scheduler.block(thread, { poll: check, deadline, onEnd });
}

function epollAt(thread: Thread, fd: number): Epoll {
  const description = thread.at(fd);
  return description instanceof Epoll ? description : reject(E.EINVAL);
}

function epollWait(thread: Thread, fd: number, at: number, limit: number, deadline: number, mask: number): number {
  const epoll = epollAt(thread, fd);
  if (limit <= 0) return E.EINVAL;
  thread.callMask = maskAt(thread, mask);
  const check = () => {
    const records = epoll.take(limit, thread);
    return records.length === 0 ? undefined : thread.memory.put(at, joined(records)) + records.length;
  };
  return thread.kernel.scheduler.block(thread, { poll: check, deadline, endsOnContinue: true });
}

function epollControl(thread: Thread, epollFd: number, operation: number, fd: number, at: number): number {
  const { kernel, memory } = thread;
  const [description, epoll] = [thread.at(fd), epollAt(thread, epollFd)];
  if (description instanceof FileDescription || description instanceof Device) return E.EPERM;
  if (description === epoll) return E.EINVAL;
  if (description instanceof Epoll && description.watched.includes(epoll)) return E.ELOOP;
  const isKnown = epoll.has(fd, description);
  if (isKnown === (operation === C.EPOLL_CTL_ADD)) return isKnown ? E.EEXIST : E.ENOENT;
  epoll.set(fd, description, operation === C.EPOLL_CTL_DEL ? null : memory.bytes(at, EpollEvent.size));
  kernel.gaps.onStarted(thread.process);
  kernel.scheduler.hasChanged = true;
  return 0;
}

const SETS = { nfds: int, readfds: pointer, writefds: pointer, exceptfds: pointer };
const EPOLL_WAIT = { epfd: int, events: pointer, maxevents: int };

export const POLLING_CALLS: Declarations = {
  poll: syscall({ fds: pointer, nfds: uint, timeout: int }, (thread, fds, nfds, timeout) =>
    poll(thread, fds, nfds, afterMs(thread, timeout)),
  ),
  ppoll: syscall(
    { fds: pointer, nfds: uint, timeout: pointer, sigmask: pointer },
    (thread, fds, nfds, timeout, sigmask) => {
      thread.callMask = maskAt(thread, sigmask);
      return poll(thread, fds, nfds, deadlineAfter(thread, timeout));
    },
  ),
  select: syscall({ ...SETS, timeout: pointer }, (thread, nfds, readfds, writefds, exceptfds, timeout) =>
    select(thread, nfds, [readfds, writefds, exceptfds], timeout, MICROSECONDS),
  ),
  pselect6: syscall(
    { ...SETS, timeout: pointer, sigmask: pointer },
    (thread, nfds, readfds, writefds, exceptfds, timeout, sigmask) => {
      // The last argument points to the address and the size of the mask.
      thread.callMask = maskAt(thread, sigmask && thread.memory.long(sigmask));
      return select(thread, nfds, [readfds, writefds, exceptfds], timeout, NANOSECONDS);
    },
  ),
  epoll_create: syscall({ size: int }, (thread, size) =>
    size <= 0 ? E.EINVAL : addDescriptor(thread, new Epoll(), 0),
  ),
  epoll_create1: syscall({ flags: allFlags('EPOLL_CLOEXEC') }, (thread, flags) =>
    addDescriptor(thread, new Epoll(), flags),
  ),
  epoll_ctl: syscall(
    { epfd: int, op: allValues('EPOLL_CTL_ADD', 'EPOLL_CTL_MOD', 'EPOLL_CTL_DEL'), fd: int, event: pointer },
    epollControl,
    'EPOLLEXCLUSIVE wakes every waiter, as epoll_ctl(2) allows.',
  ),
  epoll_wait: syscall({ ...EPOLL_WAIT, timeout: int }, (thread, epfd, events, maxevents, timeout) =>
    epollWait(thread, epfd, events, maxevents, afterMs(thread, timeout), 0),
  ),
  epoll_pwait: syscall(
    { ...EPOLL_WAIT, timeout: int, sigmask: pointer },
    (thread, epfd, events, maxevents, timeout, sigmask) =>
      epollWait(thread, epfd, events, maxevents, afterMs(thread, timeout), sigmask),
  ),
  epoll_pwait2: syscall(
    { ...EPOLL_WAIT, timeout: pointer, sigmask: pointer },
    (thread, epfd, events, maxevents, timeout, sigmask) =>
      epollWait(thread, epfd, events, maxevents, deadlineAfter(thread, timeout), sigmask),
  ),
};
