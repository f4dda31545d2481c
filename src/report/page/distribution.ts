import { RECOVERY_TIME } from '../../core/metrics/availability/outage-metrics.ts';
import { isOnlyShown } from '../../core/metrics/statistics/bounds.ts';
import { type Bin, histogramOf } from '../../core/metrics/statistics/histogram.ts';
import type { ExpectationResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import { describe, outcomeOf } from '../terminal/expectations.ts';

/** The samples of a duration, with the scenario's bounds on it. Times are in microseconds. */
export interface Distribution {
  readonly name: string;
  readonly samples: number;
  /** The number of samples that were unfinished at the end of their runs, and so are in no bin. */
  readonly unfinished: number;
  /** Bins of equal width, from 0 to beyond the longest sample and the bounds. */
  readonly bins: readonly Bin[];
  readonly bounds: readonly MarkedBound[];
}

export interface MarkedBound {
  /** The bound in words, such as `recovery-time.p99 at most 900 ms`. */
  readonly text: string;
  readonly outcome: string;
  readonly verdict: ExpectationResult['verdict'];
  readonly limits: readonly { readonly us: number; readonly isUpper: boolean }[];
}

const BINS_AT_MOST = 50;
/** The axis continues past a bound, so that the side beyond it is visible. */
const PAST_BOUND = 1.1;

/** Returns the distributions of the durations that the scenario lists, and of the recovery time. */
export function distributionsOf(result: ScenarioResult): readonly Distribution[] {
  const { scenario, metrics, evidence } = result;
  const meaningOf = (name: string) => evidence.samples.meaningOf(name);
  const names = new Set([...scenario.expect.metrics.map(({ metric }) => meaningOf(metric)), RECOVERY_TIME]);
  return [...names].flatMap((name) => {
    const statistics = metrics[name];
    // A table says all there is to say about a single sample, or about samples that are all 0.
    if (statistics?.unit !== 'ms' || statistics.count < 2 || statistics.max === 0) return [];
    const bounds = markedBounds(result, name);
    const ends = bounds.flatMap(({ limits }) => limits.map(({ us }) => us * PAST_BOUND));
    const { bins, censored } = histogramOf(evidence.samples.of(name).counted(), BINS_AT_MOST, [0, ...ends]);
    if (bins.length < 2) return [];
    return { name, samples: statistics.count, unfinished: censored, bins, bounds };
  });
}

function markedBounds(result: ScenarioResult, name: string): readonly MarkedBound[] {
  const described = describe(result).filter(({ expectation }) => expectation.kind === 'metric');
  return result.scenario.expect.metrics.flatMap((bound, index) => {
    const description = described[index];
    if (description === undefined || isOnlyShown(bound) || result.evidence.samples.meaningOf(bound.metric) !== name)
      return [];
    const limits = [
      ...(bound.atLeast === null ? [] : [{ us: bound.atLeast * 1_000, isUpper: false }]),
      ...(bound.atMost === null ? [] : [{ us: bound.atMost * 1_000, isUpper: true }]),
    ];
    return {
      text: description.text,
      outcome: outcomeOf(description),
      verdict: description.expectation.verdict,
      limits,
    };
  });
}
