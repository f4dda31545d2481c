// The times and counts of a run's result, as read from its ledger.

import type { Scenario } from '../../scenario/scenario.ts';
import type { RunResult, RunViolation } from '../run-result.ts';
import { judge, type Result } from './judge.ts';
import type { Ledger } from './ledger.ts';
import { evidenceOf, hasEvidence, type ObligationRecord } from './obligation.ts';

function recordsOf({ records }: Ledger, index: number): readonly ObligationRecord[] {
  return records.filter(({ obligation }) => obligation.index === index);
}

/** How long an entry of `allLiveness` took to hold each time, or null if it did not. Interrupted deadlines have no time. */
export function timesOf(ledger: Ledger, index: number): readonly (number | null)[] {
  const records = recordsOf(ledger, index).filter((record) => !hasEvidence(record, 'interrupted'));
  return [
    ...records.flatMap((record) => (hasNotHeld(record) ? null : (evidenceOf(record, 'met')?.tookUs ?? []))),
    ...records.flatMap((record) => evidenceOf(record, 'recovered')?.tookUs ?? []),
  ];
}

/** The stop of an implied property may be only a warning, and then no violation shows that it was examined. */
function hasNotHeld(record: ObligationRecord): boolean {
  return hasEvidence(record, 'missed') || (hasEvidence(record, 'stopped') && record.obligation.source === 'implied');
}

export function ledgerTotalsOf(
  ledger: Ledger,
  { expect: { eventually } }: Scenario,
  violations: readonly RunViolation[],
): Pick<RunResult, 'eventually' | 'interrupted' | 'unreached'> {
  const results = eventually.map((_, index) => recordsOf(ledger, index).map(judge));
  const interrupted = results.map((own) => ({ met: count(own, 'met-despite-fault'), waived: count(own, 'waived') }));
  const unreached = results.map((own) => count(own, 'unreached'));
  const names = eventually.map(({ property }) => property);
  return {
    eventually: finalTimesOf(ledger, names, violations),
    ...(interrupted.some(({ met, waived }) => met + waived > 0) && { interrupted }),
    ...(unreached.some((each) => each > 0) && { unreached }),
  };
}

function count(results: readonly Result[], result: Result): number {
  return results.filter((each) => each === result).length;
}

/** The extra time has the last word: a property has a miss if, and only if, it is violated. */
function finalTimesOf(
  ledger: Ledger,
  names: readonly string[],
  violations: readonly RunViolation[],
): RunResult['eventually'] {
  const times = names.map((_, index) => timesOf(ledger, index));
  const missed = names.filter((_, index) => times[index]!.includes(null));
  return names.map((name, index) => {
    const own = times[index]!;
    const isViolated = violations.some(({ property }) => property === name);
    if (!isViolated) return own.filter((each) => each !== null);
    return missed.includes(name) ? own : [...own, null];
  });
}
