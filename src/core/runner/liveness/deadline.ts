// What can be seen of a deadline when it ends. `OpenDeadlines` decides when to look, and `EndedDeadlines` enters the
// evidence in the ledger.

import type { Late, Window, WindowOutcome } from '../../checkers/liveness/monitor.ts';
import { Progress } from '../../checkers/liveness/progress.ts';
import { isBuiltIn } from '../../checkers/property.ts';
import type { Episode } from '../../faults/episode.ts';
import { hasDefaultLimit } from '../../scenario/sections/eventually.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Check, Checks } from './checks.ts';
import type { LedgerRecord } from './ledger.ts';

export interface Deadline {
  readonly check: Check;
  /** The deadline is the end of this window. */
  readonly window: Window;
  /** The fault from whose start or end it counts, or null if it does not count from a fault. */
  readonly episode: Episode | null;
  /** The first fault that has started since then. */
  readonly interruptedBy: Episode | null;
  /** The windows of the interrupted deadlines that this one starts again. */
  readonly repeats?: readonly number[];
  /** True if it only tests whether an entry without `after` would also hold after a fault. */
  readonly testsOmittedAfter?: true;
}

export interface EndedDeadline {
  readonly deadline: Deadline;
  readonly record: LedgerRecord;
  /** The time at which it ended, which is before the deadline if the run ended first. */
  readonly atUs: Microseconds;
  readonly isWithinSteps: boolean;
  readonly ending: Ending;
}

export interface Missed {
  readonly kind: 'missed';
  readonly late: Late;
  readonly atUs: Microseconds;
  /** True if the miss proves nothing yet, because the limit is a default or has not passed. */
  readonly isGuess: boolean;
}

export type Ending =
  | Missed
  | { readonly kind: 'unknown'; readonly late: Late }
  | { readonly kind: 'met'; readonly tookUs: Microseconds }
  | { readonly kind: 'idle' | 'unreached' | 'unchecked' };

/** The deadline moves instead of ending, as that of `progress` does for a late request. */
type Pending = Extract<WindowOutcome, { kind: 'pending' }>;

export function endingWhenDue(deadline: Deadline, checks: Checks, nowUs: Microseconds): Ending | Pending {
  const { check, window } = deadline;
  if (!canBeChecked(deadline, nowUs)) return { kind: 'unchecked' };
  if (checks.endOf(window) > window.toUs) return { kind: 'pending', untilUs: checks.endOf(window) };
  const outcome = checks.outcomeOf(check, window);
  return outcome.kind === 'late' ? endingIfLate(deadline, outcome, window.toUs) : outcome;
}

/** A deadline after the end of the run can be met. The extra time takes over the rest of a default limit, and the wait of a late request. */
export function endingWhenRunEnds(deadline: Deadline, checks: Checks, nowUs: Microseconds): Ending {
  const { check, window } = deadline;
  if (!canBeChecked(deadline, nowUs)) return { kind: 'unchecked' };
  // A monitor that has postponed its deadline knows only what has happened by now.
  const outcome = checks.outcomeOf(check, check.monitor instanceof Progress ? { ...window, toUs: nowUs } : window);
  if (outcome.kind === 'met' || outcome.kind === 'idle') return outcome;
  // The windows of `anytime` only cover the run, and this one begins at its end.
  if (check.entry.after.kind === 'anytime' && window.fromUs === nowUs) return { kind: 'idle' };
  if (!(check.monitor instanceof Progress)) return { kind: 'unreached' };
  if (outcome.kind === 'late') return endingIfLate(deadline, outcome, nowUs);
  const goesOn = (hasDefaultLimit(check.entry) || isPostponed(deadline)) && deadline.interruptedBy === null;
  if (!goesOn || isTrial(deadline)) return { kind: 'unreached' };
  return { kind: 'missed', late: check.monitor.describeWaiting(window), atUs: nowUs, isGuess: true };
}

export function endingIfLate(
  { check: { entry, obligation }, window }: Deadline,
  late: Late,
  atUs: Microseconds,
): Ending {
  // An expected violation needs only a missed limit, but a limit that outlasts the run has not been missed yet.
  const isGuess = hasDefaultLimit(entry) && !(obligation.isExpected && atUs >= window.fromUs + entry.withinUs);
  return late.doubt === undefined || isGuess ? { kind: 'missed', late, atUs, isGuess } : { kind: 'unknown', late };
}

function canBeChecked({ check, window, interruptedBy }: Deadline, nowUs: Microseconds): boolean {
  if (interruptedBy === null) return true;
  // The steps of a worked example do not pause at a deadline.
  const isOnTime = nowUs <= window.toUs;
  // A user's monitor may assume that its window has only one fault.
  return isOnTime && isBuiltIn(check.property);
}

/** Whether its monitor has moved a deadline. */
export function isPostponed({ check, window }: Deadline): boolean {
  return window.toUs > window.fromUs + check.entry.withinUs;
}

/** Whether the scenario did not set a deadline itself. */
export function isTrial({ repeats, testsOmittedAfter }: Deadline): boolean {
  return repeats !== undefined || testsOmittedAfter === true;
}
