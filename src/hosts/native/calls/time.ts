import { TimerDescription } from '../descriptions/notifications.js';
import { E, reject } from '../errno.js';
import { NEVER, type Timer } from '../kernel/scheduler.js';
import { SIG, SOURCE, sendSignal } from '../kernel/signals.js';
import type { Call, Thread } from '../kernel/tasks.js';
import {
  deadlineAfter,
  deadlineAt,
  durationAt,
  isWallClock,
  MICROSECONDS,
  timeOf,
  wallTimeOf,
} from '../kernel/time.js';
import { int64, ints, joined, longs, viewOf } from '../memory.js';
import { addDescriptor } from './descriptors.js';

/** The key of a process's alarm among its timers. */
const ALARM = -1;
const [ABSOLUTE, CANCEL_ON_SET] = [1, 2];
const NOTIFY = { none: 1, thread: 4 };

interface ClockTimer extends Timer {
  readonly isWallClock?: boolean;
}

function sleep(thread: Thread, deadline: number, restAt: number, followsWallClock = false): number {
  const { clock, scheduler } = thread.kernel;
  const onEnd = () =>
    deadline > clock.ns && deadline < NEVER && thread.memory.offer(restAt, timeOf(deadline - clock.ns));
  // Linux lets a sleep last 50 microseconds longer. Increasing that slack in a series of sleeps thins out polling loops,
  // such as the one in which Go watches a thread that is in a system call.
  const slack = deadline <= clock.ns ? 0 : Math.min(1e6, 50_000 << (2 * Math.min(3, thread.repeats)));
  return scheduler.block(thread, { deadline: deadline + slack, followsWallClock, onEnd });
}

function restOf({ kernel }: Thread, { deadline }: Timer): number {
  return deadline === NEVER ? 0 : Math.max(1000, deadline - kernel.clock.ns);
}

/** Writes an `itimerspec`, or an `itimerval`. */
function putTimer(thread: Thread, timer: Timer, at: number, unit = 1): number {
  return thread.memory.offer(at, joined([timeOf(timer.interval, unit), timeOf(restOf(thread, timer), unit)]));
}

function setTimer(thread: Thread, timer: ClockTimer, flags: number, at: number, oldAt: number, unit = 1): number {
  const [interval, isOff] = [durationAt(thread, at, unit), durationAt(thread, at + 16, unit) === 0];
  const isWall = timer.isWallClock === true;
  const deadline = flags & ABSOLUTE ? deadlineAt(thread, at + 16, isWall) : deadlineAfter(thread, at + 16, unit);
  putTimer(thread, timer, oldAt, unit);
  timer.followsWallClock = isWall && (flags & ABSOLUTE) !== 0;
  thread.kernel.scheduler.setTimer(timer, isOff ? NEVER : deadline, interval);
  return 0;
}

function alarmOf({ process }: Thread): Timer {
  const fire = () => sendSignal(process, { number: SIG.ALRM, code: SOURCE.kernel, sender: 0 });
  if (!process.timers.has(ALARM)) process.timers.set(ALARM, { deadline: NEVER, interval: 0, fire });
  return process.timers.get(ALARM)!;
}

const createTimer: Call = ({ process, memory }, clock, eventAt, idAt) => {
  const id = Math.max(-1, ...process.timers.keys()) + 1;
  const event = viewOf(eventAt === 0 ? ints(id, 0, SIG.ALRM, 0, 0) : memory.bytes(eventAt, 20));
  const [low, high, number, notify, threadId] = [0, 4, 8, 12, 16].map((at) => event.getInt32(at, true));
  const fire = () => {
    const thread = notify === NOTIFY.thread ? process.threads.find((each) => each.id === threadId) : undefined;
    if (notify !== NOTIFY.none)
      sendSignal(process, { number: number!, code: SOURCE.timer, sender: id, value: [low!, high!] }, thread);
  };
  // Computing takes no virtual time, so a timer on CPU time never expires.
  const timer: ClockTimer = {
    deadline: NEVER,
    interval: 0,
    isWallClock: isWallClock(clock | 0),
    fire: isCpuClock(clock) ? () => {} : fire,
  };
  process.timers.set(id, timer);
  return memory.put(idAt, ints(id));
};

function isCpuClock(id: number): boolean {
  return (id | 0) < 0 || (id | 0) === 2 || (id | 0) === 3;
}

function timerWithId({ process }: Thread, id: number): Timer {
  return ((id | 0) >= 0 && process.timers.get(id | 0)) || reject(E.EINVAL);
}

function timerAt(thread: Thread, fd: number): TimerDescription {
  const description = thread.at(fd);
  return description instanceof TimerDescription ? description : reject(E.EINVAL);
}

export const TIME_CALLS: Readonly<Record<string, Call>> = {
  clock_gettime: ({ memory, kernel, process }, id, at) => {
    if ((id | 0) > 11) return E.EINVAL;
    return memory.put(
      at,
      isWallClock(id | 0) ? wallTimeOf(kernel.clock) : timeOf(isCpuClock(id) ? process.cpuNs : kernel.clock.ns),
    );
  },
  clock_getres: ({ memory }, _id, at) => memory.offer(at, timeOf(1)),
  gettimeofday: ({ memory, kernel }, at, zoneAt) =>
    memory.offer(at, wallTimeOf(kernel.clock, MICROSECONDS)) + memory.offer(zoneAt, longs(0)),
  time: ({ memory, kernel }, at) => {
    const seconds = int64(viewOf(wallTimeOf(kernel.clock)), 0);
    return memory.offer(at, longs(seconds)) + seconds;
  },
  nanosleep: (thread, at, restAt) => sleep(thread, deadlineAfter(thread, at), restAt),
  clock_nanosleep: (thread, id, flags, at, restAt) =>
    flags & ABSOLUTE
      ? sleep(thread, deadlineAt(thread, at, isWallClock(id | 0)), 0, isWallClock(id | 0))
      : sleep(thread, deadlineAfter(thread, at), restAt),
  times: ({ memory, kernel, process }, at) =>
    memory.offer(at, longs(Math.floor(process.cpuNs / 1e7), 0, 0, 0)) + Math.floor(kernel.clock.ns / 1e7),
  getrusage: ({ memory, process }, _who, at) => memory.put(at, joined([timeOf(process.cpuNs, MICROSECONDS)], 144)),

  alarm: (thread, seconds) => {
    const [timer, { clock, scheduler }] = [alarmOf(thread), thread.kernel];
    const rest = restOf(thread, timer);
    scheduler.setTimer(timer, seconds >>> 0 === 0 ? NEVER : clock.ns + (seconds >>> 0) * 1e9, 0);
    return rest === 0 ? 0 : Math.max(1, Math.round(rest / 1e9));
  },
  setitimer: (thread, which, at, oldAt) =>
    (which | 0) === 0
      ? setTimer(thread, alarmOf(thread), 0, at, oldAt, MICROSECONDS)
      : thread.memory.offer(oldAt, new Uint8Array(32)),
  getitimer: (thread, which, at) =>
    (which | 0) === 0 ? putTimer(thread, alarmOf(thread), at, MICROSECONDS) : thread.memory.put(at, new Uint8Array(32)),
  timer_create: createTimer,
  timer_settime: (thread, id, flags, at, oldAt) => setTimer(thread, timerWithId(thread, id), flags, at, oldAt),
  timer_gettime: (thread, id, at) => putTimer(thread, timerWithId(thread, id), at),
  timer_getoverrun: () => 0,
  timer_delete: (thread, id) => {
    thread.kernel.scheduler.setTimer(timerWithId(thread, id), NEVER, 0);
    thread.process.timers.delete(id | 0);
    return 0;
  },
  timerfd_create: (thread, clock, flags) =>
    addDescriptor(thread, new TimerDescription(thread.kernel.scheduler, isWallClock(clock | 0)), flags),
  timerfd_settime: (thread, fd, flags, at, oldAt) => {
    const timer = timerAt(thread, fd);
    timer.expirations = 0;
    setTimer(thread, timer, flags, at, oldAt);
    const hadUnreadJump = timer.watchJumps(timer.followsWallClock && (flags & CANCEL_ON_SET) !== 0);
    return hadUnreadJump && durationAt(thread, at + 16) > 0 ? E.ECANCELED : 0;
  },
  timerfd_gettime: (thread, fd, at) => putTimer(thread, timerAt(thread, fd), at),
};
