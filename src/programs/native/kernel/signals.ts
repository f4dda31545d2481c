/** Generates signals and decides which thread handles them. Linux only builds the stack frame of a handler. */

import * as C from '../abi/constants.ts';
import { Siginfo } from '../abi/structs.ts';
import { CONTINUED, stoppedBy } from '../abi/wait-status.ts';
import { E } from '../errno.ts';
import { USER_ID } from '../limits.ts';
import { endProcess, tellParent } from './lifecycle.ts';
import type { Process, Thread } from './tasks.ts';

const IGNORED_BY_DEFAULT = new Set([C.SIGCHLD, C.SIGCONT, C.SIGURG, C.SIGWINCH]);
const STOPS = new Set([C.SIGSTOP, C.SIGTSTP, C.SIGTTIN, C.SIGTTOU]);
const FIRST_REAL_TIME = 32;

export interface Signal {
  readonly number: number;
  readonly code: number;
  /** The sending process, or the ID of a timer. */
  readonly sender: number;
  /** A child's status, or the value that came with the signal. */
  readonly value?: Uint8Array;
}

export interface Action {
  readonly handler: number;
  readonly flags: number;
  /** The `struct sigaction`. */
  readonly bytes: Uint8Array;
}

export function bitOf(signal: number): bigint {
  return 1n << BigInt(signal - 1);
}

export function maskAt({ memory }: Thread, address: number): bigint | null {
  return address === 0 ? null : memory.view(address, 8).getBigUint64(0, true);
}

export function infoOf({ number, code, sender, value }: Signal): Uint8Array {
  const si_uid = code === C.SI_TIMER ? 0 : USER_ID;
  return Siginfo.encode({ si_signo: number, si_code: code, si_pid: sender, si_uid, si_value: value });
}

export function isIgnored({ actions }: Process, signal: number): boolean {
  const handler = actions.get(signal)?.handler ?? C.SIG_DFL;
  return handler === C.SIG_IGN || (handler === C.SIG_DFL && IGNORED_BY_DEFAULT.has(signal));
}

/** @param thread the thread to which the signal is directed, if any */
export function sendSignal(process: Process, signal: Signal, thread?: Thread): void {
  const { number } = signal;
  if (process.status !== null || number === 0) return;
  const { scheduler } = process.threads[0]!.kernel;
  if (number === C.SIGKILL) endProcess(process, C.SIGKILL);
  if (number === C.SIGSTOP) stop(process, number);
  if (number === C.SIGKILL || number === C.SIGSTOP) return;
  if (number === C.SIGCONT && process.isStopped) {
    process.isStopped = false;
    scheduler.releaseHeld();
    continueAfterStop(process);
    tellParent(process, CONTINUED);
  }
  const { pending } = thread ?? process;
  if (number >= FIRST_REAL_TIME || !pending.some((each) => each.number === number)) pending.push(signal);
  scheduler.hasChanged = true;
  scheduler.releaseSpinning();
  for (const each of thread ? [thread] : [...process.threads]) if (each.wait !== null) interrupt(each);
}

function stop(process: Process, signal: number): void {
  if (process.isStopped) return;
  process.isStopped = true;
  process.threads[0]!.kernel.scheduler.isYielding = true;
  tellParent(process, stoppedBy(signal));
}

export function continueAfterStop(process: Process): void {
  for (const thread of [...process.threads]) {
    if (thread.wait?.endsOnContinue) thread.kernel.scheduler.wake(thread, E.EINTR);
    else if (thread.wait !== null) interrupt(thread);
  }
}

/** Ends a thread's wait if it has a signal to handle. */
export function interrupt(thread: Thread): void {
  const { restarts, partial, interrupted = E.EINTR } = thread.wait!;
  if (restarts === 'never' || thread.process.isStopped) return;
  const action = takeSignal(thread);
  if (action === null) return;
  const done = partial?.() ?? 0;
  thread.kernel.scheduler.wake(thread, done || interrupted);
  if (done === 0 && restarts && action.flags & C.SA_RESTART) thread.real.repeatCall();
}

/**
 * Acts on the thread's pending signals until one needs a handler. That handler runs when the thread resumes. A signal
 * may also have ended or stopped the process.
 *
 * @returns the action with the handler, or null
 */
export function takeSignal(thread: Thread): Action | null {
  const { process } = thread;
  if (thread.pending.length + process.pending.length === 0 || thread.delivering !== null) return null;
  const unblocked = ~(thread.callMask ?? thread.real.mask);
  for (let signal = takePending(thread, unblocked); signal !== undefined; signal = takePending(thread, unblocked)) {
    if (isIgnored(process, signal.number)) continue;
    const action = process.actions.get(signal.number);
    if (action === undefined || action.handler === C.SIG_DFL) {
      if (STOPS.has(signal.number)) stop(process, signal.number);
      else endProcess(process, signal.number);
      return null;
    }
    thread.delivering = { signal: signal.number, action: action.bytes, info: infoOf(signal), mask: thread.callMask };
    if (action.flags & C.SA_RESETHAND) process.actions.delete(signal.number);
    return action;
  }
  return null;
}

/** Removes and returns the lowest pending signal of a set. */
export function takePending({ pending, process }: Thread, set: bigint): Signal | undefined {
  for (const list of [pending, process.pending]) {
    let lowest = -1;
    for (const [index, { number }] of list.entries())
      if ((set & bitOf(number)) !== 0n && (lowest < 0 || number < list[lowest]!.number)) lowest = index;
    if (lowest >= 0) return list.splice(lowest, 1)[0];
  }
  return undefined;
}

export function pendingSet({ pending, process }: Thread): bigint {
  return [...pending, ...process.pending].reduce((set, { number }) => set | bitOf(number), 0n);
}
