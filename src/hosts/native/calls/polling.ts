import { ERR, HUP, IN, OUT } from '../descriptions/description.js';
import { Epoll } from '../descriptions/epoll.js';
import { E, reject } from '../errno.js';
import { FileDescription } from '../files/open-files.js';
import { Device } from '../files/special-files.js';
import { NEVER } from '../kernel/scheduler.js';
import { maskAt } from '../kernel/signals.js';
import type { Call, Thread } from '../kernel/tasks.js';
import { deadlineAfter, MICROSECONDS, timeOf } from '../kernel/time.js';
import { joined, viewOf } from '../memory.js';
import { addDescriptor } from './descriptors.js';

const [INVALID, READ_NORMAL, WRITE_NORMAL] = [0x20, 0x40, 0x100];
const CONTROL = { add: 1, remove: 2 };

const afterMs = ({ kernel }: Thread, ms: number) => ((ms | 0) < 0 ? NEVER : kernel.clock.ns + (ms | 0) * 1e6);

function poll(thread: Thread, at: number, count: number, deadline: number): number {
  const { memory, process, kernel } = thread;
  if (count > process.descriptors.limit) return E.EINVAL;
  const bytes = memory.bytes(at, 8 * count);
  const records = viewOf(bytes);
  const check = () => {
    let ready = 0;
    for (let offset = 0; offset < bytes.length; offset += 8) {
      const fd = records.getInt32(offset, true);
      let events = fd < 0 ? 0 : (process.descriptors.find(fd)?.events(thread) ?? INVALID);
      events |= (events & IN ? READ_NORMAL : 0) | (events & OUT ? WRITE_NORMAL : 0);
      events &= records.getUint16(offset + 4, true) | ERR | HUP | INVALID;
      records.setUint16(offset + 6, events, true);
      if (events !== 0) ready += 1;
    }
    return ready || undefined;
  };
  return kernel.scheduler.block(thread, { poll: check, deadline, onEnd: () => memory.put(at, bytes) });
}

function select(thread: Thread, count: number, addresses: readonly number[], timeoutAt: number, unit: number): number {
  const { memory, kernel } = thread;
  if (count < 0) return E.EINVAL;
  const deadline = deadlineAfter(thread, timeoutAt, unit);
  const wanted = addresses.map((at) => memory.bytes(at, at === 0 ? 0 : Math.ceil(count / 8)));
  const found = wanted.map(({ length }) => new Uint8Array(length));
  let ready = 0;
  const check = () => {
    for (const [index, events] of [IN | HUP | ERR, OUT | ERR].entries()) {
      for (let fd = 0; fd < count; fd += 1) {
        if (!(wanted[index]![fd >> 3]! & (1 << (fd & 7))) || !(thread.at(fd).events(thread) & events)) continue;
        found[index]![fd >> 3]! |= 1 << (fd & 7);
        ready += 1;
      }
    }
    return ready || undefined;
  };
  const onEnd = () => {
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
  if ((limit | 0) <= 0) return E.EINVAL;
  thread.callMask = maskAt(thread, mask);
  const check = () => {
    const records = epoll.take(limit | 0, thread);
    return records.length === 0 ? undefined : thread.memory.put(at, joined(records)) + records.length;
  };
  return thread.kernel.scheduler.block(thread, { poll: check, deadline, endsOnContinue: true });
}

const epollControl: Call = (thread, epollFd, operation, fd, at) => {
  const { kernel, memory } = thread;
  const [description, epoll] = [thread.at(fd), epollAt(thread, epollFd)];
  if (description instanceof FileDescription || description instanceof Device) return E.EPERM;
  if (description === epoll) return E.EINVAL;
  if (description instanceof Epoll && description.watched.includes(epoll)) return E.ELOOP;
  const isKnown = epoll.has(fd | 0, description);
  if (isKnown === ((operation | 0) === CONTROL.add)) return isKnown ? E.EEXIST : E.ENOENT;
  epoll.set(fd | 0, description, (operation | 0) === CONTROL.remove ? null : memory.bytes(at, 12));
  kernel.gaps.onStarted(thread.process);
  kernel.scheduler.hasChanged = true;
  return 0;
};

export const POLLING_CALLS: Readonly<Record<string, Call>> = {
  poll: (thread, at, count, ms) => poll(thread, at, count >>> 0, afterMs(thread, ms)),
  ppoll: (thread, at, count, timeout, mask) => {
    thread.callMask = maskAt(thread, mask);
    return poll(thread, at, count >>> 0, deadlineAfter(thread, timeout));
  },
  select: (thread, count, reading, writing, urgent, timeout) =>
    select(thread, count | 0, [reading, writing, urgent], timeout, MICROSECONDS),
  pselect6: (thread, count, reading, writing, urgent, timeout, mask) => {
    thread.callMask = maskAt(thread, mask && thread.memory.long(mask));
    return select(thread, count | 0, [reading, writing, urgent], timeout, 1);
  },
  epoll_create: (thread) => addDescriptor(thread, new Epoll(), 0),
  epoll_create1: (thread, flags) => addDescriptor(thread, new Epoll(), flags),
  epoll_ctl: epollControl,
  epoll_wait: (thread, fd, at, limit, ms) => epollWait(thread, fd, at, limit, afterMs(thread, ms), 0),
  epoll_pwait: (thread, fd, at, limit, ms, mask) => epollWait(thread, fd, at, limit, afterMs(thread, ms), mask),
  epoll_pwait2: (thread, fd, at, limit, timeout, mask) =>
    epollWait(thread, fd, at, limit, deadlineAfter(thread, timeout), mask),
};
