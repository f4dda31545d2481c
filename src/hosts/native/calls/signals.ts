import { SignalReader } from '../descriptions/notifications.js';
import { E, reject } from '../errno.js';
import {
  bitOf,
  IGNORE,
  infoOf,
  isIgnored,
  maskAt,
  pendingSet,
  SIG,
  type Signal,
  SOURCE,
  sendSignal,
  takePending,
} from '../kernel/signals.js';
import type { Call, Process, Thread } from '../kernel/tasks.js';
import { deadlineAfter } from '../kernel/time.js';
import { int64, viewOf } from '../memory.js';
import { addDescriptor } from './descriptors.js';
import { processOfHandle, processWithId } from './processes.js';

/** SIGILL, SIGTRAP, SIGBUS, SIGFPE and SIGSEGV, which the processor raises. */
const FAULTS = [4, 5, 7, 8, 11];

const bytesOfSet = (set: bigint) => new Uint8Array(BigUint64Array.of(set).buffer);

function signalFrom({ process }: Thread, number: number, code: number): Signal {
  return number >>> 0 > 64 ? reject(E.EINVAL) : { number: number | 0, code, sender: process.id };
}

function queuedSignal(thread: Thread, number: number, infoAt: number): Signal {
  const info = thread.memory.view(infoAt, 32);
  return {
    ...signalFrom(thread, number, info.getInt32(8, true)),
    value: [info.getInt32(24, true), info.getInt32(28, true)],
  };
}

function toThread({ kernel }: Thread, id: number, signal: Signal): number {
  const target = kernel.threads.find((each) => each.id === (id | 0)) ?? reject(E.ESRCH);
  sendSignal(target.process, signal, target);
  return 0;
}

function toProcesses(targets: readonly Process[], signal: Signal): number {
  for (const target of targets) sendSignal(target, signal);
  return targets.length > 0 ? 0 : E.ESRCH;
}

const setAction: Call = (thread, given, at, oldAt) => {
  const { memory, process, real } = thread;
  const signal = given | 0;
  if (signal < 1 || signal > 64 || (at !== 0 && (signal === SIG.KILL || signal === SIG.STOP))) return E.EINVAL;
  const bytes = at === 0 ? null : memory.bytes(at, 32);
  memory.offer(oldAt, process.actions.get(signal)?.bytes ?? new Uint8Array(32));
  if (bytes === null) return 0;
  const action = { handler: int64(viewOf(bytes), 0), flags: viewOf(bytes).getInt32(8, true), bytes };
  process.actions.set(signal, action);
  if (FAULTS.includes(signal) && action.handler > IGNORE) real.handleFault(signal, bytes);
  if (isIgnored(process, signal))
    for (const each of process.threads) while (takePending(each, bitOf(signal)) !== undefined);
  return 0;
};

const signalfd: Call = (thread, fd, at, _size, flags) => {
  const reader = (fd | 0) < 0 ? new SignalReader() : thread.at(fd);
  if (!(reader instanceof SignalReader)) return E.EINVAL;
  reader.set = maskAt(thread, at) ?? reject(E.EFAULT);
  return (fd | 0) < 0 ? addDescriptor(thread, reader, flags) : fd;
};

export const SIGNAL_CALLS: Readonly<Record<string, Call>> = {
  rt_sigaction: setAction,
  rt_sigprocmask: (thread, how, at, oldAt) => {
    const { real, memory } = thread;
    const given = maskAt(thread, at);
    if (given !== null && how >>> 0 > 2) return E.EINVAL;
    const old = (how | 0) === 2 && oldAt === 0 ? 0n : real.mask;
    if (given !== null) real.mask = (how | 0) === 0 ? old | given : (how | 0) === 1 ? old & ~given : given;
    return oldAt === 0 ? 0 : memory.put(oldAt, bytesOfSet(old));
  },
  rt_sigpending: (thread, at) => thread.memory.put(at, bytesOfSet(pendingSet(thread) & thread.real.mask)),
  rt_sigsuspend: (thread, at) => {
    thread.callMask = maskAt(thread, at);
    return thread.kernel.scheduler.block(thread, {});
  },
  pause: (thread) => thread.kernel.scheduler.block(thread, {}),
  rt_sigtimedwait: (thread, at, infoAt, timeout) => {
    const set = maskAt(thread, at) ?? reject(E.EFAULT);
    const poll = () => {
      const signal = takePending(thread, set);
      return signal && thread.memory.offer(infoAt, infoOf(signal)) + signal.number;
    };
    return thread.kernel.scheduler.block(thread, {
      poll,
      deadline: deadlineAfter(thread, timeout),
      timedOut: E.EAGAIN,
      endsOnContinue: true,
    });
  },
  signalfd: (thread, fd, at) => signalfd(thread, fd, at, 8, 0, 0, 0),
  signalfd4: signalfd,
  kill: (thread, target, number) => {
    const { kernel, process } = thread;
    const id = target | 0;
    if (id === 1) return E.EPERM;
    const isTarget = (each: Process) =>
      id > 0 ? each.id === id : id === -1 ? each !== process : each.group === (-id || process.group);
    return toProcesses([...kernel.processes.values()].filter(isTarget), signalFrom(thread, number, SOURCE.user));
  },
  tkill: (thread, id, number) => toThread(thread, id, signalFrom(thread, number, SOURCE.thread)),
  tgkill: (thread, _process, id, number) => toThread(thread, id, signalFrom(thread, number, SOURCE.thread)),
  rt_sigqueueinfo: (thread, id, number, infoAt) =>
    toProcesses([processWithId(thread, id)], queuedSignal(thread, number, infoAt)),
  rt_tgsigqueueinfo: (thread, _process, id, number, infoAt) =>
    toThread(thread, id, queuedSignal(thread, number, infoAt)),
  pidfd_send_signal: (thread, fd, number) =>
    toProcesses(
      [processOfHandle(thread, fd)].filter(({ id }) => thread.kernel.processes.has(id)),
      signalFrom(thread, number, SOURCE.user),
    ),
};
