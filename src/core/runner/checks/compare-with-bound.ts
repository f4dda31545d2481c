import type { SampleCounts } from '../../metrics/statistics/sample-counts.ts';
import { percentileOf, percentOf, type Statistics } from '../../metrics/statistics/statistics.ts';
import type { MetricExpectation } from '../../scenario/scenario.ts';

export interface BoundComparison {
  readonly isMet: boolean;
  readonly tooHigh: boolean;
  readonly tooLow: boolean;
  /** The figure to report. */
  readonly value: number;
}

/** Compares samples, of which there must be at least one, with a bound. */
export function compareWithBound(
  { stat, atMost, atLeast }: MetricExpectation,
  samples: SampleCounts,
  unit: Statistics['unit'],
): BoundComparison {
  const statistics = samples.statistics(unit);
  // If the expectation names no statistic, the bound applies to every sample.
  const highest = statisticOf(stat ?? 'max', samples, statistics);
  const lowest = statisticOf(stat ?? 'min', samples, statistics);
  const tooHigh = atMost !== null && highest > atMost;
  const tooLow = atLeast !== null && lowest < atLeast;
  return { isMet: !tooHigh && !tooLow, tooHigh, tooLow, value: tooHigh || atLeast === null ? highest : lowest };
}

export function statisticOf(
  which: NonNullable<MetricExpectation['stat']>,
  samples: SampleCounts,
  all: Statistics,
): number {
  const percent = percentOf(which);
  return percent === null ? all[which as 'min' | 'mean' | 'max']! : percentileOf(samples.counted(), percent, all.unit);
}
