import { THROUGHPUT_NAME } from '../../metrics/availability/availability.js';
import { GOODPUT } from '../../metrics/availability/goodput-recovery.js';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import { CLIENT_OUTAGE } from '../../metrics/availability/outage-metrics.js';
import { DETECTION_TIME } from '../../metrics/leadership/detection.js';
import type { Metric } from '../../metrics/metric.js';
import { DECISION_TIME, QUORUM_TO_DECISION } from '../../metrics/protocol/ballots.js';
import { MESSAGES_PER_OPERATION } from '../../metrics/protocol/cost.js';
import type { ScenarioResult } from '../../runner/result.js';
import type { MetricExpectation } from '../../scenario/scenario.js';
import { otherMetricsOf } from '../terminal/figures.js';
import { LEAST_SAMPLES } from '../terminal/percentiles.js';

/** A statistic of a metric that compares variants. */
export interface Figure {
  readonly metric: Metric;
  readonly statistic: NonNullable<MetricExpectation['stat']> | 'range';
}

const UNRANKED = { rank: Number.MAX_SAFE_INTEGER, statistic: 'p50' } as const;

/** A maximum above this multiple of the median gets a row of its own. */
const LONG_TAIL = 3;

/** Throughput and the cost of an operation count aborts as work, and a commit protocol has no failure detector whose speed could be compared. */
const MISLEADING_FOR_TRANSACTIONS: readonly string[] = [
  THROUGHPUT_NAME,
  MESSAGES_PER_OPERATION,
  DETECTION_TIME,
  CLIENT_OUTAGE,
];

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
  const hasClientOutage = results.some(({ evidence }) => evidence.outages.keys().some((key) => key !== null));
  if (!hasClientOutage) found.delete(CLIENT_OUTAGE);
  const hasTransactions = results.some(({ scenario }) => scenario.protocol.transactions !== undefined);
  for (const name of hasTransactions ? MISLEADING_FOR_TRANSACTIONS : [GOODPUT]) found.delete(name);
  return [...found.values()]
    .sort((a, b) => (a.mainFigure ?? UNRANKED).rank - (b.mainFigure ?? UNRANKED).rank)
    .flatMap((metric) => statisticsOf(metric, results).map((statistic) => ({ metric, statistic })));
}

/** A median hides a fault that is harmless in most seeds, a rare long wait, and a crash that is never detected. */
function statisticsOf(
  { name, mainFigure, afterFault }: Metric,
  results: readonly ScenarioResult[],
): readonly Figure['statistic'][] {
  const { statistic } = mainFigure ?? UNRANKED;
  if (name === LATENCY && results.some(({ metrics }) => (metrics[name]?.count ?? 0) >= LEAST_SAMPLES.p99))
    return [statistic, 'p99'];
  const isWait = afterFault !== undefined || name === DECISION_TIME || name === QUORUM_TO_DECISION;
  const hidesHarm = results.some((result) => hasLongTail(result, name) && (isWait || result.metrics[name]!.p50 === 0));
  return statistic === 'p50' && hidesHarm ? [statistic, 'max'] : [statistic];
}

export function hasLongTail({ metrics }: ScenarioResult, name: string): boolean {
  const { p50, max } = metrics[name] ?? {};
  return p50 != null && max != null && max > LONG_TAIL * p50;
}
