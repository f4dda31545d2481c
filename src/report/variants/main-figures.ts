import { THROUGHPUT_NAME } from '../../metrics/availability/availability.js';
import { GOODPUT } from '../../metrics/availability/goodput-recovery.js';
import { CLIENT_OUTAGE } from '../../metrics/availability/outage-metrics.js';
import { DETECTION_TIME } from '../../metrics/leadership/detection.js';
import type { Metric } from '../../metrics/metric.js';
import type { ScenarioResult } from '../../runner/result.js';
import type { MetricExpectation } from '../../scenario/scenario.js';
import { otherMetricsOf } from '../terminal/figures.js';

/** A statistic of a metric that compares variants. */
export interface Figure {
  readonly metric: Metric;
  readonly statistic: NonNullable<MetricExpectation['stat']> | 'range';
}

const UNRANKED = { rank: Number.MAX_SAFE_INTEGER, statistic: 'p50' } as const;

/** Throughput counts aborts as work, and a commit protocol has no failure detector whose speed could be compared. */
const MISLEADING_FOR_TRANSACTIONS: readonly string[] = [THROUGHPUT_NAME, DETECTION_TIME, CLIENT_OUTAGE];

/**
 * Returns the figures that have samples in any of the results, most important first. They include every metric that the
 * report of a single scenario lists as measured.
 */
export function mainFiguresOf(results: readonly ScenarioResult[]): readonly Figure[] {
  const found = new Map<string, Metric>();
  for (const result of results) {
    const ranked = result.evidence.metrics.filter(({ name, mainFigure }) => mainFigure && result.metrics[name]?.count);
    const others = otherMetricsOf(result, false).filter(({ isBreakdown }) => !isBreakdown);
    for (const metric of [...ranked, ...others]) found.set(metric.name, metric);
  }
  // Unless some client waited while others were served, that figure only repeats the longest outage.
  const hasClientOutage = results.some(({ evidence }) => [...evidence.outages.keys()].some((key) => key !== null));
  if (!hasClientOutage) found.delete(CLIENT_OUTAGE);
  for (const { name, supersededBy } of found.values()) {
    const isRepetition =
      supersededBy !== undefined && results.every(({ metrics }) => metrics[name]?.mean === metrics[supersededBy]?.mean);
    if (isRepetition) found.delete(supersededBy);
  }
  const hasTransactions = results.some(({ scenario }) => scenario.protocol.transactions !== undefined);
  for (const name of hasTransactions ? MISLEADING_FOR_TRANSACTIONS : [GOODPUT]) found.delete(name);
  return [...found.values()]
    .sort((a, b) => (a.mainFigure ?? UNRANKED).rank - (b.mainFigure ?? UNRANKED).rank)
    .flatMap((metric) => statisticsOf(metric, results).map((statistic) => ({ metric, statistic })));
}

/** A fault that misses the leader in most seeds has a median of 0, which would look as if it were always harmless. */
function statisticsOf(
  { name, mainFigure }: Metric,
  results: readonly ScenarioResult[],
): readonly Figure['statistic'][] {
  const { statistic } = mainFigure ?? UNRANKED;
  const hidesHarm = results.some(({ metrics }) => metrics[name]?.p50 === 0 && metrics[name].max !== 0);
  return statistic === 'p50' && hidesHarm ? [statistic, 'max'] : [statistic];
}
