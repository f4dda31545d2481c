// The rule for liveness. test/core/runner/facts/judge.test.ts describes the rows, and docs/reference/liveness.md the common ones.

import { type FactKind, severityOf } from '../../verdicts/table.ts';
import { evidenceOf, hasEvidence, type ObligationEvidence, type ObligationRecord } from './obligation.ts';

/** The results that are no fact of their own. The counts of deadlines, or another fact, show them. */
const SILENT_RESULTS = [
  'met',
  'met-despite-fault',
  'idle',
  'waived',
  'unreached',
  // The seed fails, unless further evidence follows.
  'overdue',
  'simulator-gap',
] as const;

/** Any other result is a kind of fact, and `core/verdicts/table.ts` has its severity. */
export type Result = (typeof SILENT_RESULTS)[number] | FactKind;

/** Returns what the evidence so far means. The first row that applies decides. */
export function judge(record: ObligationRecord): Result {
  const { source, hasDeadline, isExpected, isTrial } = record.obligation;
  const has = (kind: ObligationEvidence['kind']): boolean => hasEvidence(record, kind);

  // Rows 1 and 2: nothing can be concluded about the system.
  if (has('not-simulated')) return 'simulator-gap';
  if (has('idle')) return 'idle';

  // Rows 3 to 5: a deadline that cannot fail the seed. Meeting one that the scenario did not set shows nothing.
  if (isTrial) return has('missed') && !has('interrupted') ? 'undecided' : 'idle';
  if (has('interrupted')) return has('met') ? 'met-despite-fault' : 'waived';
  if (has('unreached')) return 'unreached';

  // Rows 6 to 8: it did not hold in time.
  if (has('unknown')) return source === 'implied' ? 'not-covered' : 'undecided';
  const recovery = evidenceOf(record, 'recovered');
  if (recovery !== undefined) return !recovery.isLate ? 'needed-more-time' : isExpected ? 'late' : 'slow-recovery';
  const miss = evidenceOf(record, 'missed');
  if (miss !== undefined) return has('confirmed') || (isExpected && !miss.isGuess) ? 'late' : 'overdue';

  // Row 9: the extra time has not seen it stop.
  const stop = evidenceOf(record, 'stopped');
  if (stop === undefined) return 'met';

  // Rows 10 to 12: the stop is allowed, or may be harmless.
  if (stop.isDeclared || stop.tolerance === 'exceeded') return 'may-stop';
  if (has('control-ignores-clients')) return 'same-in-control';
  if (stop.isUnconfirmed || has('control-never-works')) return 'undeclared-stop';

  // Row 13: nothing shows that the system should work. If every request hangs, that may be a deadlock or an empty queue.
  const isGuessed = stop.isGuessed || has('control-no-better');
  if (isGuessed && (source === 'implied' || stop.isRejected)) return stop.isTotal ? 'undecided' : 'undeclared-stop';

  // Row 14: rejecting requests is a right response to a permanent fault, unless the protocol claims to tolerate it.
  const isAskedFor = source === 'listed' ? stop.isWhole : source === 'promised' && hasDeadline && stop.isTotal;
  return stop.tolerance === 'tolerated' || (isAskedFor && !stop.isRejected) ? 'stopped-working' : 'undeclared-stop';
}

export function isFact(result: Result): result is FactKind {
  return !SILENT_RESULTS.some((silent) => silent === result);
}

/** Whether a record gives only a note, so that waiting longer could not change the verdict. */
export function givesOnlyNote(record: ObligationRecord): boolean {
  const result = judge(record);
  return isFact(result) && severityOf(result) === 'note';
}

/** Whether a record fails the seed if no further evidence follows. */
export function isFailure(record: ObligationRecord): boolean {
  const result = judge(record);
  return isFact(result) ? severityOf(result) === 'fail' : result === 'overdue';
}
