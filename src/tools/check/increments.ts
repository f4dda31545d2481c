import { type ConditionVerdict, checkHistory, type HistoryCheckOptions } from '../../core/checkers/check-history.ts';
import { countersWithTotals } from '../../core/models/counter.ts';
import type { Model } from '../../core/models/model.ts';
import type { History } from '../../core/workloads/history.ts';

/** Whether a condition compares the results of updates with those of the model. */
export function comparesResults(condition: string): boolean {
  return condition === 'linearizable' || condition === 'sequential';
}

/**
 * Checks a counter whose increments return numbers. A file does not say whether they are the totals after or before the
 * increment, so the history fails only if neither fits.
 */
export function checkTotals(
  history: History,
  { initial }: Model,
  condition: string,
  options: HistoryCheckOptions,
): ConditionVerdict {
  const verdicts: ConditionVerdict[] = [];
  for (const model of countersWithTotals) {
    const judgement = checkHistory(history, { ...model, initial }, condition, options);
    if (judgement.verdict === 'pass') return judgement;
    verdicts.push(judgement);
  }
  // The reading that explains more of the history is probably the one that was meant.
  const latestFailure = verdicts.toSorted((left, right) => failingEvent(right) - failingEvent(left))[0]!;
  return verdicts.find(({ verdict }) => verdict === 'inconclusive') ?? latestFailure;
}

function failingEvent({ linearizability, events }: ConditionVerdict): number {
  return linearizability?.violation?.event ?? events.at(-1) ?? 0;
}
