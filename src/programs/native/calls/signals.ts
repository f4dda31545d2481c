import * as C from '../abi/constants.ts';
import { Sigaction, Siginfo } from '../abi/structs.ts';
import { SignalReader } from '../descriptions/notifications.ts';
import { E, reject } from '../errno.ts';
import {
  bitOf,
  infoOf,
  isIgnored,
  maskAt,
  pendingSet,
  type Signal,
  sendSignal,
  takePending,
} from '../kernel/signals.ts';
import type { Process, Thread } from '../kernel/tasks.ts';
import { deadlineAfter } from '../kernel/time.ts';
import { INIT_ID } from '../limits.ts';
import { bytesOfSet } from '../memory.ts';
import { allFlags, type Declarations, int, pointer, syscall, uint, unused } from './declaration.ts';
import { addDescriptor } from './descriptors.ts';
import { isSelectedBy, processOfHandle, processWithId } from './processes.ts';
import { threadWithId } from './scheduling.ts';

/** The signals that the processor raises. */
const FAULTS = [C.SIGILL, C.SIGTRAP, C.SIGBUS, C.SIGFPE, C.SIGSEGV];

function signalFrom({ process }: Thread, sig: number, code: number): Signal {
  return sig >= C.NSIG ? reject(E.EINVAL) : { number: sig, code, sender: process.id };
}

function queuedSignal(thread: Thread, sig: number, info: number): Signal {
  const { si_code, si_value } = thread.memory.struct(Siginfo, info);
  return { ...signalFrom(thread, sig, si_code), value: si_value };
}

/** @param tgid the process to which the thread must belong, if any */
function toThread(thread: Thread, tgid: number | null, tid: number, signal: Signal): number {
  if (tid <= 0) return E.EINVAL;
  const target = threadWithId(thread, tid);
  if (tgid !== null && target.process.id !== tgid) return E.ESRCH;
  sendSignal(target.process, signal, target);
  return 0;
}

function toProcesses(targets: readonly Process[], signal: Signal): number {
  for (const target of targets) sendSignal(target, signal);
  return targets.length > 0 ? 0 : E.ESRCH;
}

function setAction(thread: Thread, signal: number, at: number, oldAt: number): number {
  const { memory, process, real } = thread;
  if (signal < 1 || signal >= C.NSIG || (at !== 0 && (signal === C.SIGKILL || signal === C.SIGSTOP))) return E.EINVAL;
  const bytes = at === 0 ? null : memory.bytes(at, Sigaction.size);
  memory.offer(oldAt, process.actions.get(signal)?.bytes ?? Sigaction.encode({}));
  if (bytes === null) return 0;
  const { sa_handler, sa_flags } = Sigaction.decode(bytes);
  const action = { handler: sa_handler, flags: sa_flags | 0, bytes };
  process.actions.set(signal, action);
  if (FAULTS.includes(signal) && action.handler > C.SIG_IGN) real.handleFault(signal, bytes);
  if (isIgnored(process, signal))
    for (const each of process.threads) while (takePending(each, bitOf(signal)) !== undefined);
  return 0;
}

function signalfd(thread: Thread, fd: number, at: number, _size: number, flags: number): number {
  const reader = fd < 0 ? new SignalReader() : thread.at(fd);
  if (!(reader instanceof SignalReader)) return E.EINVAL;
  reader.set = maskAt(thread, at) ?? reject(E.EFAULT);
  return fd < 0 ? addDescriptor(thread, reader, flags) : fd;
}

function sigprocmask(thread: Thread, how: number, set: number, oldset: number): number {
  const { real, memory } = thread;
  const given = maskAt(thread, set);
  // Reading the mask costs a real system call.
  const old = how === C.SIG_SETMASK && oldset === 0 ? 0n : real.mask;
  if (given !== null) {
    if (how === C.SIG_BLOCK) real.mask = old | given;
    else if (how === C.SIG_UNBLOCK) real.mask = old & ~given;
    else if (how === C.SIG_SETMASK) real.mask = given;
    else return E.EINVAL;
  }
  return oldset === 0 ? 0 : memory.put(oldset, bytesOfSet(old));
}

function sigtimedwait(thread: Thread, set: number, info: number, timeout: number): number {
  const wanted = maskAt(thread, set) ?? reject(E.EFAULT);
  const poll = () => {
    const signal = takePending(thread, wanted);
    if (signal !== undefined) thread.memory.offer(info, infoOf(signal));
    return signal?.number;
  };
  return thread.kernel.scheduler.block(thread, {
    poll,
    deadline: deadlineAfter(thread, timeout),
    timedOut: E.EAGAIN,
    endsOnContinue: true,
  });
}

function kill(thread: Thread, pid: number, sig: number): number {
  if (pid === INIT_ID) return E.EPERM;
  const targets = [...thread.kernel.processes.values()].filter((each) => isSelectedBy(pid, thread.process, each));
  return toProcesses(targets, signalFrom(thread, sig, C.SI_USER));
}

function pidfdSendSignal(thread: Thread, pidfd: number, sig: number, info: number): number {
  // An open directory /proc/PID also stands for its process.
  const [, pid] = /^\/proc\/(\d+)$/.exec(thread.at(pidfd).label) ?? [];
  const target = processWithId(thread, pid === undefined ? processOfHandle(thread, pidfd).id : Number(pid));
  return toProcesses([target], info === 0 ? signalFrom(thread, sig, C.SI_USER) : queuedSignal(thread, sig, info));
}

const SIGNALFD = { fd: int, mask: pointer, sizemask: unused('a set of signals has only one size') };

export const SIGNAL_CALLS: Declarations = {
  rt_sigaction: syscall({ signum: int, act: pointer, oldact: pointer }, setAction),
  rt_sigprocmask: syscall(
    { how: int, set: pointer, oldset: pointer },
    sigprocmask,
    'SIGTRAP, SIGSEGV and SIGVTALRM cannot be blocked.',
  ),
  rt_sigpending: syscall({ set: pointer }, (thread, set) =>
    thread.memory.put(set, bytesOfSet(pendingSet(thread) & thread.real.mask)),
  ),
  rt_sigsuspend: syscall({ mask: pointer }, (thread, mask) => {
    thread.callMask = maskAt(thread, mask);
    return thread.kernel.scheduler.block(thread, {});
  }),
  pause: syscall({}, (thread) => thread.kernel.scheduler.block(thread, {})),
  rt_sigtimedwait: syscall({ set: pointer, info: pointer, timeout: pointer }, sigtimedwait),
  signalfd: syscall(SIGNALFD, signalfd),
  signalfd4: syscall({ ...SIGNALFD, flags: allFlags('SFD_NONBLOCK', 'SFD_CLOEXEC') }, signalfd),
  kill: syscall({ pid: int, sig: uint }, kill),
  tkill: syscall({ tid: int, sig: uint }, (thread, tid, sig) =>
    toThread(thread, null, tid, signalFrom(thread, sig, C.SI_TKILL)),
  ),
  tgkill: syscall({ tgid: int, tid: int, sig: uint }, (thread, tgid, tid, sig) =>
    toThread(thread, tgid, tid, signalFrom(thread, sig, C.SI_TKILL)),
  ),
  rt_sigqueueinfo: syscall({ tgid: int, sig: uint, info: pointer }, (thread, tgid, sig, info) =>
    toProcesses([processWithId(thread, tgid)], queuedSignal(thread, sig, info)),
  ),
  rt_tgsigqueueinfo: syscall({ tgid: int, tid: int, sig: uint, info: pointer }, (thread, tgid, tid, sig, info) =>
    toThread(thread, tgid, tid, queuedSignal(thread, sig, info)),
  ),
  pidfd_send_signal: syscall({ pidfd: int, sig: uint, info: pointer, flags: allFlags() }, pidfdSendSignal),
};
