import {
  type Bound,
  type FigureParts,
  figure,
  figureParts,
  joined,
  lowerLimitParts,
  missing,
} from '../core/base/text/quantities.ts';
import { boundsOn } from '../core/metrics/statistics/bounds.ts';
import type { StatisticName, Statistics } from '../core/metrics/statistics/statistics.ts';
import type { ScenarioResult } from '../core/runner/scenario-result.ts';

type Measured = Pick<ScenarioResult, 'scenario' | 'metrics'>;

/** Formats a value of a measured metric, in the form that it has beside the scenario's bounds on that metric. */
export function metricFigure({ scenario, metrics }: Measured, name: string, value: number | null): string {
  return figure(value, metrics[name]?.unit ?? 'count', boundsOn(name, scenario.expect.metrics));
}

/** Formats a statistic of a metric. One that falls on a censored sample is shown as a lower limit. */
export function statisticFigure(result: Measured, name: string, which: StatisticName, prefix = 'at least'): string {
  const statistics = result.metrics[name];
  if (statistics === undefined) return missing;
  return joined(statisticParts(statistics, which, boundsOn(name, result.scenario.expect.metrics), prefix));
}

/** Like `statisticFigure` for any statistics, and with the unit apart. */
export function statisticParts(
  statistics: Statistics,
  which: StatisticName,
  bounds: readonly Bound[],
  prefix = 'at least',
): FigureParts {
  const { unit, lowerLimits } = statistics;
  const value = statistics[which];
  const limit = lowerLimits?.[which] ?? 0;
  // A sample that was cut short need not be among the longest, so it may move any percentile.
  const mayMove = statistics.cutShort !== undefined || wouldDecrease(statistics);
  const isKnown = value !== Number.POSITIVE_INFINITY && (value === limit || !mayMove);
  return isKnown ? figureParts(value, unit, bounds) : lowerLimitParts(limit, unit, bounds, prefix);
}

const PERCENTILES = ['p50', 'p90', 'p99', 'max'] as const;

/**
 * A percentile ranks the unfinished samples last, but its lower limit ranks them by their observed parts. If a row that
 * mixed the two would decrease, it shows only lower limits.
 */
function wouldDecrease({ lowerLimits, ...statistics }: Statistics): boolean {
  const firstOpen = PERCENTILES.findIndex((which) => statistics[which] === Number.POSITIVE_INFINITY);
  if (lowerLimits === undefined || firstOpen < 1) return false;
  return statistics[PERCENTILES[firstOpen - 1]!]! > lowerLimits[PERCENTILES[firstOpen]!];
}
