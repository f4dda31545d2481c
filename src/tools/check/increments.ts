import { type ConditionVerdict, checkHistory, type HistoryCheckOptions } from '../../core/checkers/check-history.ts';
import type { FirstTotal } from '../../core/histories/used-values.ts';
import { countersWithTotals } from '../../core/models/counter.ts';
import type { Model } from '../../core/models/model.ts';
import type { History, HistoryEvent } from '../../core/workloads/history.ts';
import { type Ambiguity, sharedVerdict } from './ambiguity.ts';

/** What the increments of one key show. */
interface Increments {
  /** The bounds of the values that the counter can reach. */
  lowest: number;
  highest: number;
  /** The greatest common divisor of the amounts, by which any two totals differ. */
  step: number;
  readonly results: Set<number>;
  highestResult: number;
}

/** An increment that returned a number. */
interface IncrementResult {
  readonly result: number;
  readonly amount: number;
  readonly ofKey: Increments;
  /** Whether the result is unique, and higher than those of all increments that had returned before this one started. */
  readonly mayBeRevision: boolean;
}

/** Whether a condition compares the results of updates with those of the model. */
export function comparesResults(condition: string): boolean {
  return condition === 'linearizable' || condition === 'sequential';
}

/** Checks a counter whose increments return numbers, which may or may not be its totals. */
export function checkIncrements(
  history: History,
  model: Model,
  condition: string,
  options: HistoryCheckOptions,
  { value, line }: FirstTotal,
): ConditionVerdict {
  const asTotals = checkTotals(history, model, condition, options);
  if (asTotals.verdict !== 'fail' || mustBeTotals(history, model.initial as number)) return asTotals;
  const ambiguity: Ambiguity = {
    first: `the results of increments, such as ${value} (line ${line}), are totals`,
    second: 'they are ignored',
    advice: 'If they are something else, such as revisions, remove them. Otherwise the failure is real.',
    isSecondWeaker: true,
  };
  return sharedVerdict(ambiguity, asTotals, () => checkHistory(history, model, condition, options));
}

/** Whether the results are values that the counter can have, and cannot be revisions, amounts or a status code. */
function mustBeTotals(history: History, initial: number): boolean {
  const results = resultsOf(history, initial);
  const isReachable = ({ result, ofKey: { lowest, highest, step } }: IncrementResult) =>
    lowest <= result && result <= highest && (result - initial) % step === 0;
  return (
    results.every(isReachable) &&
    results.some(({ mayBeRevision }) => !mayBeRevision) &&
    results.some(({ result, amount }) => result !== amount) &&
    results.some(({ result }) => result !== results[0]!.result)
  );
}

function resultsOf(history: History, initial: number): readonly IncrementResult[] {
  const byKey = new Map<string, Increments>();
  const open = new Map<number, { amount: number; earlierResult: number; ofKey: Increments }>();
  const results: IncrementResult[] = [];
  const unused = () => ({
    lowest: initial,
    highest: initial,
    step: 0,
    results: new Set<number>(),
    highestResult: -Infinity,
  });
  for (let index = 0; index < history.length; index++) {
    const { type, f, process, key, value } = history.at(index) as HistoryEvent;
    if (f !== 'increment') continue;
    if (type === 'invoke') {
      const amount = (value ?? 1) as number;
      const ofKey = byKey.getOrInsertComputed(key, unused);
      ofKey[amount < 0 ? 'lowest' : 'highest'] += amount;
      ofKey.step = greatestCommonDivisor(ofKey.step, Math.abs(amount));
      open.set(process, { amount, earlierResult: ofKey.highestResult, ofKey });
    } else if (type === 'ok' && typeof value === 'number') {
      const { amount, earlierResult, ofKey } = open.get(process)!;
      const mayBeRevision = value > earlierResult && !ofKey.results.has(value);
      results.push({ result: value, amount, ofKey, mayBeRevision });
      ofKey.results.add(value);
      ofKey.highestResult = Math.max(ofKey.highestResult, value);
    }
  }
  return results;
}

function greatestCommonDivisor(one: number, other: number): number {
  return other > 0 ? greatestCommonDivisor(other, one % other) : one;
}

/** A file does not say whether totals are those after or before the increment, so it fails only if neither fits. */
function checkTotals(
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
