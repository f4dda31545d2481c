/** Generates signals and decides which thread handles them. Linux only builds the stack frame of a handler. */
import { E } from '../errno.js';
import { USER_ID } from '../limits.js';
import { ints, joined } from '../memory.js';
import { endProcess, tellParent } from './lifecycle.js';
import type { Process, Thread } from './tasks.js';

export const SIG = { KILL: 9, PIPE: 13, ALRM: 14, TERM: 15, CHLD: 17, CONT: 18, STOP: 19, XFSZ: 25 } as const;
/** The values of `si_code` for kill, tgkill, a timer and the kernel. */
export const SOURCE = { user: 0, thread: -6, timer: -2, kernel: 0x80 } as const;
export const [DEFAULT, IGNORE] = [0, 1];
export const SA = { noChildStop: 1, noChildWait: 2, restart: 0x10000000, resetHandler: 1 << 31 } as const;
const IGNORED_BY_DEFAULT = new Set([17, 18, 23, 28]);
const STOPS = new Set([19, 20, 21, 22]);
const FIRST_REAL_TIME = 32;

export interface Signal {
  readonly number: number;
  readonly code: number;
  /** The sending process, or the ID of a timer. */
  readonly sender: number;
  /** A child's status, or the two halves of the value that came with the signal. */
  readonly value?: readonly number[];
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

export function infoOf({ number, code, sender, value = [] }: Signal): Uint8Array {
  return joined([ints(number, 0, code, 0, sender, code === SOURCE.timer ? 0 : USER_ID, ...value)], 128);
}

export function isIgnored({ actions }: Process, signal: number): boolean {
  const handler = actions.get(signal)?.handler ?? DEFAULT;
  return handler === IGNORE || (handler === DEFAULT && IGNORED_BY_DEFAULT.has(signal));
}

/** @param thread the thread to which the signal is directed, if any */
export function sendSignal(process: Process, signal: Signal, thread?: Thread): void {
  const { number } = signal;
  if (process.status !== null || number === 0) return;
  const { scheduler } = process.threads[0]!.kernel;
  if (number === SIG.KILL) endProcess(process, SIG.KILL);
  if (number === SIG.STOP) stop(process, number);
  if (number === SIG.KILL || number === SIG.STOP) return;
  if (number === SIG.CONT && process.isStopped) {
    process.isStopped = false;
    scheduler.releaseHeld();
    continueAfterStop(process);
    tellParent(process, 0xffff);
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
  tellParent(process, (signal << 8) | 0x7f);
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
  if (done === 0 && restarts && action.flags & SA.restart) thread.real.repeatCall();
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
    if (action === undefined || action.handler === DEFAULT) {
      if (STOPS.has(signal.number)) stop(process, signal.number);
      else endProcess(process, signal.number);
      return null;
    }
    thread.delivering = { signal: signal.number, action: action.bytes, info: infoOf(signal), mask: thread.callMask };
    if (action.flags & SA.resetHandler) process.actions.delete(signal.number);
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
