import * as C from '../abi/constants.ts';
import { Itimerspec, Rusage, Sigevent, Timespec, Tms } from '../abi/structs.ts';
import { TimerDescription } from '../descriptions/notifications.ts';
import { E, reject } from '../errno.ts';
import { NEVER, type Timer } from '../kernel/scheduler.ts';
import { sendSignal } from '../kernel/signals.ts';
import type { Thread } from '../kernel/tasks.ts';
import {
  deadlineAfter,
  deadlineAt,
  durationAt,
  isWallClock,
  MICROSECONDS,
  NANOSECONDS,
  TIMER_SLACK_NS,
  timeOf,
  wallTimeOf,
} from '../kernel/time.ts';
import { ints, longs } from '../memory.ts';
import { allFlags, allValues, anyOf, type Declarations, int, pointer, syscall, uint } from './declaration.ts';
import { addDescriptor } from './descriptors.ts';

/** The key of a process's alarm among its timers. */
const ALARM = -1;
const VALUE_OFFSET = Itimerspec.fields.it_value.offset;
/** The slack of the first, second, third and any later sleep in a row. */
const SLACKS_NS = [TIMER_SLACK_NS, 4 * TIMER_SLACK_NS, 16 * TIMER_SLACK_NS, 20 * TIMER_SLACK_NS];
/** The unit of times(2). */
const CLOCK_TICK_NS = 1e7;

interface ClockTimer extends Timer {
  readonly isWallClock?: boolean;
  /** The expirations that the last signal stands for, apart from the first. */
  overruns?: number;
}

function sleep(thread: Thread, deadline: number, restAt: number, followsWallClock = false): number {
  const { clock, scheduler } = thread.kernel;
  const onEnd = () =>
    deadline > clock.ns && deadline < NEVER && thread.memory.offer(restAt, timeOf(deadline - clock.ns));
  // Linux lets a sleep last 50 microseconds longer. Increasing that slack in a series of sleeps thins out polling loops,
  // such as the one in which Go watches a thread that is in a system call.
  const slack = deadline <= clock.ns ? 0 : SLACKS_NS[Math.min(thread.repeats, SLACKS_NS.length - 1)]!;
  return scheduler.block(thread, { deadline: deadline + slack, followsWallClock, onEnd });
}

function restOf({ kernel }: Thread, { deadline }: Timer): number {
  return deadline === NEVER ? 0 : Math.max(MICROSECONDS, deadline - kernel.clock.ns);
}

/** Writes an `itimerspec`, or an `itimerval`. */
function putTimer(thread: Thread, timer: Timer, at: number, unit = NANOSECONDS): number {
  return thread.memory.offer(
    at,
    Itimerspec.encode({ it_interval: timeOf(timer.interval, unit), it_value: timeOf(restOf(thread, timer), unit) }),
  );
}

function setTimer(
  thread: Thread,
  timer: ClockTimer,
  flags: number,
  at: number,
  oldAt: number,
  unit = NANOSECONDS,
): number {
  const [interval, isOff] = [durationAt(thread, at, unit), durationAt(thread, at + VALUE_OFFSET, unit) === 0];
  const isWall = timer.isWallClock === true;
  const deadline =
    flags & C.TIMER_ABSTIME
      ? deadlineAt(thread, at + VALUE_OFFSET, isWall)
      : deadlineAfter(thread, at + VALUE_OFFSET, unit);
  putTimer(thread, timer, oldAt, unit);
  timer.followsWallClock = isWall && (flags & C.TIMER_ABSTIME) !== 0;
  thread.kernel.scheduler.setTimer(timer, isOff ? NEVER : deadline, interval);
  return 0;
}

function alarmOf({ process }: Thread): Timer {
  const fire = () => sendSignal(process, { number: C.SIGALRM, code: C.SI_KERNEL, sender: 0 });
  return process.timers.getOrInsert(ALARM, { deadline: NEVER, interval: 0, fire });
}

/** The clock of another thread or process has a negative ID. */
function isCpuClock(clockid: number): boolean {
  return clockid < 0 || clockid === C.CLOCK_PROCESS_CPUTIME_ID || clockid === C.CLOCK_THREAD_CPUTIME_ID;
}

function requireClock(clockid: number): void {
  if (clockid > C.CLOCK_BOOTTIME_ALARM && clockid !== C.CLOCK_TAI) reject(E.EINVAL);
}

/** Computing takes no virtual time, so such a timer never expires. Profilers set them, and can do without. */
function refuseCpuTimer({ kernel, process }: Thread, result = 0): number {
  return kernel.gaps.refuse(process, 'timers on CPU time', result);
}

function timerCreate(thread: Thread, clockid: number, sevp: number, timerid: number): number {
  const { process, memory } = thread;
  requireClock(clockid);
  if (isCpuClock(clockid)) refuseCpuTimer(thread);
  const id = Math.max(ALARM, ...process.timers.keys()) + 1;
  const usual = Sigevent.encode({ sigev_notify: C.SIGEV_SIGNAL, sigev_signo: C.SIGALRM, sigev_value: ints(id) });
  const event = sevp === 0 ? Sigevent.decode(usual) : memory.struct(Sigevent, sevp);
  const isSilent = event.sigev_notify === C.SIGEV_NONE;
  if (!isSilent && (event.sigev_signo <= 0 || event.sigev_signo >= C.NSIG)) return E.EINVAL;
  const target =
    event.sigev_notify === C.SIGEV_THREAD_ID
      ? (process.threads.find((each) => each.id === event['_sigev_un._tid']) ?? reject(E.EINVAL))
      : undefined;
  const signal = { number: event.sigev_signo, code: C.SI_TIMER, sender: id, value: event.sigev_value };
  const fire = (count: number) => {
    if (isSilent || isCpuClock(clockid)) return;
    // A timer has at most one pending signal.
    const isPending = (target ?? process).pending.includes(signal);
    timer.overruns = isPending ? timer.overruns! + count : count - 1;
    if (!isPending) sendSignal(process, signal, target);
  };
  const timer: ClockTimer = { deadline: NEVER, interval: 0, isWallClock: isWallClock(clockid), fire };
  process.timers.set(id, timer);
  return memory.put(timerid, ints(id));
}

function timerWithId({ process }: Thread, id: number): ClockTimer {
  return (id >= 0 && process.timers.get(id)) || reject(E.EINVAL);
}

function timerAt(thread: Thread, fd: number): TimerDescription {
  const description = thread.at(fd);
  return description instanceof TimerDescription ? description : reject(E.EINVAL);
}

function clockGettime({ memory, kernel, process }: Thread, clockid: number, tp: number): number {
  requireClock(clockid);
  if (isWallClock(clockid)) return memory.put(tp, wallTimeOf(kernel.clock));
  return memory.put(tp, timeOf(isCpuClock(clockid) ? process.cpuNs : kernel.clock.ns));
}

function clockNanosleep(thread: Thread, clockid: number, flags: number, request: number, remain: number): number {
  requireClock(clockid);
  if (isCpuClock(clockid)) return refuseCpuTimer(thread, E.EOPNOTSUPP);
  if (!(flags & C.TIMER_ABSTIME)) return sleep(thread, deadlineAfter(thread, request), remain);
  const isWall = isWallClock(clockid);
  return sleep(thread, deadlineAt(thread, request, isWall), 0, isWall);
}

function alarm(thread: Thread, seconds: number): number {
  const { clock, scheduler } = thread.kernel;
  const timer = alarmOf(thread);
  const rest = restOf(thread, timer);
  scheduler.setTimer(timer, seconds === 0 ? NEVER : clock.ns + seconds * 1e9, 0);
  return rest === 0 ? 0 : Math.max(1, Math.round(rest / 1e9));
}

function getitimer(thread: Thread, which: number, value: number): number {
  if (which === C.ITIMER_REAL) return putTimer(thread, alarmOf(thread), value, MICROSECONDS);
  return thread.memory.offer(value, Itimerspec.encode({}));
}

function setitimer(thread: Thread, which: number, newValue: number, oldValue: number): number {
  if (which === C.ITIMER_REAL) return setTimer(thread, alarmOf(thread), 0, newValue, oldValue, MICROSECONDS);
  if (newValue !== 0 && durationAt(thread, newValue + VALUE_OFFSET, MICROSECONDS) > 0) refuseCpuTimer(thread);
  return getitimer(thread, which, oldValue);
}

function timerfdSettime(thread: Thread, fd: number, flags: number, newValue: number, oldValue: number): number {
  const timer = timerAt(thread, fd);
  timer.expirations = 0;
  setTimer(thread, timer, flags, newValue, oldValue);
  const hadUnreadJump = timer.watchJumps(timer.followsWallClock && (flags & C.TFD_TIMER_CANCEL_ON_SET) !== 0);
  return hadUnreadJump && durationAt(thread, newValue + VALUE_OFFSET) > 0 ? E.ECANCELED : 0;
}

function getrusage({ memory, process }: Thread, who: number, usage: number): number {
  const cpuNs = who === C.RUSAGE_CHILDREN ? 0 : process.cpuNs;
  return memory.put(usage, Rusage.encode({ ru_utime: timeOf(cpuNs, MICROSECONDS) }));
}

const CPU_TIME = 'CPU time is the virtual time that the system calls of the whole process have taken.';
const NO_CPU_TIMERS = 'A timer on CPU time is a gap.';
const TIMER_FLAGS = anyOf({ implemented: ['TIMER_ABSTIME'], others: 'ignored' });
const WHICH_TIMER = allValues('ITIMER_REAL', 'ITIMER_VIRTUAL', 'ITIMER_PROF');
const TIMERFD_CLOCK = allValues(
  'CLOCK_REALTIME',
  'CLOCK_MONOTONIC',
  'CLOCK_BOOTTIME',
  'CLOCK_REALTIME_ALARM',
  'CLOCK_BOOTTIME_ALARM',
);

export const TIME_CALLS: Declarations = {
  clock_gettime: syscall({ clockid: int, tp: pointer }, clockGettime, CPU_TIME),
  clock_getres: syscall({ clockid: int, res: pointer }, ({ memory }, clockid, res) => {
    requireClock(clockid);
    return memory.offer(res, timeOf(NANOSECONDS));
  }),
  gettimeofday: syscall({ tv: pointer, tz: pointer }, ({ memory, kernel }, tv, tz) => {
    memory.offer(tv, wallTimeOf(kernel.clock, MICROSECONDS));
    return memory.offer(tz, longs(0));
  }),
  time: syscall({ tloc: pointer }, ({ memory, kernel }, tloc) => {
    const { tv_sec } = Timespec.decode(wallTimeOf(kernel.clock));
    memory.offer(tloc, longs(tv_sec));
    return tv_sec;
  }),
  nanosleep: syscall({ req: pointer, rem: pointer }, (thread, req, rem) =>
    sleep(thread, deadlineAfter(thread, req), rem),
  ),
  clock_nanosleep: syscall(
    { clockid: int, flags: TIMER_FLAGS, request: pointer, remain: pointer },
    clockNanosleep,
    NO_CPU_TIMERS,
  ),
  times: syscall(
    { buf: pointer },
    ({ memory, kernel, process }, buf) => {
      memory.offer(buf, Tms.encode({ tms_utime: Math.floor(process.cpuNs / CLOCK_TICK_NS) }));
      return Math.floor(kernel.clock.ns / CLOCK_TICK_NS);
    },
    CPU_TIME,
  ),
  getrusage: syscall(
    { who: allValues('RUSAGE_SELF', 'RUSAGE_THREAD', 'RUSAGE_CHILDREN'), usage: pointer },
    getrusage,
    `${CPU_TIME} All other figures are zero.`,
  ),

  alarm: syscall({ seconds: uint }, alarm),
  setitimer: syscall({ which: WHICH_TIMER, new_value: pointer, old_value: pointer }, setitimer, NO_CPU_TIMERS),
  getitimer: syscall({ which: WHICH_TIMER, curr_value: pointer }, getitimer),
  timer_create: syscall({ clockid: int, sevp: pointer, timerid: pointer }, timerCreate, NO_CPU_TIMERS),
  timer_settime: syscall(
    { timerid: int, flags: TIMER_FLAGS, new_value: pointer, old_value: pointer },
    (thread, timerid, flags, newValue, oldValue) =>
      setTimer(thread, timerWithId(thread, timerid), flags, newValue, oldValue),
  ),
  timer_gettime: syscall({ timerid: int, curr_value: pointer }, (thread, timerid, value) =>
    putTimer(thread, timerWithId(thread, timerid), value),
  ),
  timer_getoverrun: syscall({ timerid: int }, (thread, timerid) => timerWithId(thread, timerid).overruns ?? 0),
  timer_delete: syscall({ timerid: int }, (thread, timerid) => {
    thread.kernel.scheduler.setTimer(timerWithId(thread, timerid), NEVER, 0);
    thread.process.timers.delete(timerid);
    return 0;
  }),
  timerfd_create: syscall(
    { clockid: TIMERFD_CLOCK, flags: allFlags('TFD_NONBLOCK', 'TFD_CLOEXEC') },
    (thread, clockid, flags) =>
      addDescriptor(thread, new TimerDescription(thread.kernel.scheduler, isWallClock(clockid)), flags),
  ),
  timerfd_settime: syscall(
    {
      fd: int,
      flags: allFlags('TFD_TIMER_ABSTIME', 'TFD_TIMER_CANCEL_ON_SET'),
      new_value: pointer,
      old_value: pointer,
    },
    timerfdSettime,
  ),
  timerfd_gettime: syscall({ fd: int, curr_value: pointer }, (thread, fd, value) =>
    putTimer(thread, timerAt(thread, fd), value),
  ),
};
