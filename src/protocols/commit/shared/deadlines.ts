import type { Microseconds } from '../../../core/sim/message.ts';
import { takeOut } from './short-lists.ts';

/** A transaction, at a coordinator or participant, that has at most one pending timeout. */
export interface Waiter<Timer extends string> {
  /** The timer that the transaction is waiting on, or null if it is not waiting. */
  waitsFor: Timer | null;
  /** The deadline, in local time. */
  dueUs: Microseconds;
}

type TimerOf<Who extends Waiter<string>> = NonNullable<Who['waitsFor']>;

/** Returns the earliest deadline of the transactions waiting on `timer`, or null if there are none. */
export function earliestOf<Who extends Waiter<string>>(
  waiting: readonly Who[],
  timer: TimerOf<Who>,
): Microseconds | null {
  let earliest: Microseconds | null = null;
  for (const { waitsFor, dueUs } of waiting) {
    if (waitsFor === timer && (earliest === null || dueUs < earliest)) earliest = dueUs;
  }
  return earliest;
}

/** Removes and returns the expired transactions, in the order in which they started waiting. */
export function takeExpired<Who extends Waiter<string>>(
  waiting: Who[],
  timer: TimerOf<Who>,
  now: Microseconds,
): readonly Who[] {
  const expired = waiting.filter(({ waitsFor, dueUs }) => waitsFor === timer && dueUs <= now);
  for (const waiter of expired) stopWaiting(waiting, waiter);
  return expired;
}

/** Sets the transaction's deadline, replacing any previous one. */
export function startWaiting<Who extends Waiter<string>>(
  waiting: Who[],
  timer: TimerOf<Who>,
  waiter: Who,
  dueUs: Microseconds,
): void {
  stopWaiting(waiting, waiter);
  waiter.waitsFor = timer;
  waiter.dueUs = dueUs;
  waiting.push(waiter);
}

/** Cancels the transaction's deadline. */
export function stopWaiting<Who extends Waiter<string>>(waiting: Who[], waiter: Who): void {
  if (waiter.waitsFor === null) return;
  waiter.waitsFor = null;
  takeOut(waiting, waiter);
}
