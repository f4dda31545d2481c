// The one definition of the figures that sum up a scenario. Every reporter selects, names and formats them here.

import { printable } from '../core/base/text/display.ts';
import { perInWords } from '../core/base/text/quantities.ts';
import { THROUGHPUT_NAME } from '../core/metrics/availability/availability.ts';
import { GOODPUT } from '../core/metrics/availability/goodput-recovery.ts';
import { LATENCY } from '../core/metrics/availability/operation-latency.ts';
import { CLIENT_OUTAGE, RECOVERY_TIME } from '../core/metrics/availability/outage-metrics.ts';
import { DETECTION_TIME } from '../core/metrics/leadership/detection.ts';
import { type Metric, metricNamed, rankingOf } from '../core/metrics/metric.ts';
import { DECISION_TIME, QUORUM_TO_DECISION } from '../core/metrics/protocol/ballots.ts';
import { MESSAGES_PER_OPERATION } from '../core/metrics/protocol/cost.ts';
import { MISTAKES } from '../core/metrics/protocol/detectors.ts';
import { MESSAGE_RATE } from '../core/metrics/protocol/message-rate.ts';
import { isOnlyShown } from '../core/metrics/statistics/bounds.ts';
import { percentileOf, percentOf } from '../core/metrics/statistics/statistics.ts';
import type { ExpectationResult, ScenarioResult } from '../core/runner/scenario-result.ts';
import type { MetricExpectation } from '../core/scenario/scenario.ts';
import { metricFigure, statisticFigure } from './metric-figures.ts';
import { LEAST_SAMPLES } from './terminal/percentiles.ts';

/** One statistic of a metric. */
export interface Figure {
  readonly metric: Metric;
  readonly statistic: NonNullable<MetricExpectation['stat']> | 'range';
}

/** A main figure as a column of a table of scenarios. */
export interface MainColumn {
  readonly figure: Figure;
  readonly name: string;
  /** Returns an empty string if the scenario does not have the figure. */
  readonly cell: (result: ScenarioResult) => string;
}

/** Returns the figures that all the results list in `expect.metrics`, and then the main figures of their protocols. */
function mainFiguresOf(results: readonly ScenarioResult[]): readonly Figure[] {
  const isShared = ({ name }: MetricExpectation) =>
    results.every(({ scenario }) => scenario.expect.metrics.some((each) => each.name === name));
  const listed = results.flatMap((result) =>
    result.scenario.expect.metrics.filter(isShared).map((bound) => figureOf(bound, result)),
  );
  const measured = listed.filter(({ metric }) => results.some((result) => isMeasured(metric, result)));
  return distinct([...measured, ...protocolFiguresOf(results)]);
}

/** Returns the figures of the metrics that have a `mainFigure`. */
export function protocolFiguresOf(results: readonly ScenarioResult[]): readonly Figure[] {
  return rankedFiguresOf(results, ({ evidence }) => evidence.metrics.filter(({ mainFigure }) => mainFigure));
}

/** Returns the main figures of some scenarios, most important first. */
export function mainColumnsOf(results: readonly ScenarioResult[]): readonly MainColumn[] {
  return mainFiguresOf(results).map((figure) => ({
    figure,
    name: nameOf(figure),
    cell: (result) => (hasFigure(result, figure) ? printable(checkedTextOf(result, figure)) : ''),
  }));
}

/** Returns the figures of those metrics that have samples, most important first. */
export function rankedFiguresOf(
  results: readonly ScenarioResult[],
  metricsOf: (result: ScenarioResult) => readonly Metric[],
): readonly Figure[] {
  const metrics = results.flatMap((result) =>
    metricsOf(result).filter((metric) => isMeasured(metric, result) && !misleads(metric, result)),
  );
  return [...new Map(metrics.map((metric) => [metric.name, metric])).values()]
    .sort((a, b) => rankingOf(a).rank - rankingOf(b).rank)
    .flatMap((metric) => statisticsOf(metric, results).map((statistic) => ({ metric, statistic })));
}

export function distinct(figures: readonly Figure[]): readonly Figure[] {
  return [...new Map(figures.map((figure) => [nameOf(figure), figure])).values()];
}

/** A figure of one protocol may mislead for another in the same table. */
function hasFigure(result: ScenarioResult, figure: Figure): boolean {
  const { metric } = figure;
  return isMeasured(metric, result) && (!misleads(metric, result) || checkOf(result, figure) !== undefined);
}

function isMeasured({ name }: Metric, { metrics }: ScenarioResult): boolean {
  return Boolean(metrics[name]?.count);
}

/** Throughput and the cost of an operation count aborts as work, and a commit protocol has no failure detector whose speed could be compared. */
const MISLEADING_FOR_TRANSACTIONS: readonly string[] = [
  THROUGHPUT_NAME,
  MESSAGES_PER_OPERATION,
  DETECTION_TIME,
  CLIENT_OUTAGE,
];

export function misleads({ name }: Metric, { scenario, metrics }: ScenarioResult): boolean {
  // Only a failure detector is known to send all the time. Other protocols may be idle for most of the run.
  if (name === MESSAGE_RATE) return !metrics[MISTAKES]?.count;
  return scenario.protocol.transactions === undefined ? name === GOODPUT : MISLEADING_FOR_TRANSACTIONS.includes(name);
}

/** A median hides a fault that is harmless in most seeds, a rare long wait, and a crash that is never detected. */
function statisticsOf(metric: Metric, results: readonly ScenarioResult[]): readonly Figure['statistic'][] {
  const { name, afterFault } = metric;
  const { statistic } = rankingOf(metric);
  if (name === LATENCY && results.some(({ metrics }) => (metrics[name]?.count ?? 0) >= LEAST_SAMPLES.p99))
    return [statistic, 'p99'];
  // A design must allow for its worst recovery, even if that is close to the usual one.
  if (name === RECOVERY_TIME && results.some(({ metrics }) => metrics[name]?.max !== metrics[name]?.p50))
    return [statistic, 'max'];
  const isWait = afterFault !== undefined || name === DECISION_TIME || name === QUORUM_TO_DECISION;
  const hidesHarm = results.some((result) => hasLongTail(result, name) && (isWait || result.metrics[name]!.p50 === 0));
  return statistic === 'p50' && hidesHarm ? [statistic, 'max'] : [statistic];
}

/** A maximum above this multiple of the median is a figure of its own. */
const LONG_TAIL = 3;

export function hasLongTail({ metrics }: ScenarioResult, name: string): boolean {
  const { p50, max } = metrics[name] ?? {};
  return p50 != null && max != null && max > LONG_TAIL * p50;
}

/** A bound that names no statistic applies to every sample, so its figure is the sample that comes closest to missing it. */
export function figureOf(bound: MetricExpectation, { evidence, metrics }: ScenarioResult): Figure {
  const metric = metricNamed(bound.metric, evidence.metrics);
  if (bound.stat !== null) return { metric, statistic: bound.stat };
  if (isOnlyShown(bound)) return { metric, statistic: 'range' };
  const isTooHigh = bound.atMost !== null && (metrics[metric.name]?.max ?? 0) > bound.atMost;
  return { metric, statistic: isTooHigh || bound.atLeast === null ? 'max' : 'min' };
}

/** Names a figure as a bound on it would. */
export function nameOf({ metric, statistic }: Figure): string {
  return printable(metric.name) + (statistic === 'range' ? ' range' : `.${statistic}`);
}

/** Says what a rate is counted for, such as ` per cluster`. */
export function perOf({ metric: { unit, per } }: Figure): string {
  return unit === '1/s' ? perInWords(per) : '';
}

/** Returns the check of a scenario's bound on a figure. If it has several, one that failed comes first. */
export function checkOf(result: ScenarioResult, figure: Figure): ExpectationResult | undefined {
  const bounds = result.scenario.expect.metrics.filter((bound) => nameOf(figureOf(bound, result)) === nameOf(figure));
  const checks = result.expectations.filter(
    ({ kind, name }) => kind === 'metric' && bounds.some((bound) => bound.name === name),
  );
  return checks.find(({ verdict }) => verdict === 'fail') ?? checks[0];
}

/** Only a check knows a range, or the lower limit of an unusual percentile. The detail of an undecided one is a sentence. */
function checkedTextOf(result: ScenarioResult, figure: Figure): string {
  const check = checkOf(result, figure);
  if (check === undefined) return textOf(result, figure);
  const isFigure = check.verdict === 'pass' || check.verdict === 'fail' || figure.statistic === 'range';
  return check.figure ?? (isFigure ? check.detail : textOf(result, figure));
}

/** @param prefix what precedes a lower limit */
export function textOf(result: ScenarioResult, figure: Figure, prefix?: string): string {
  const { metric, statistic } = figure;
  if (isStored(statistic)) return statisticFigure(result, metric.name, statistic, prefix);
  return metricFigure(result, metric.name, pooledValueOf(result, figure));
}

/** Returns a figure over all seeds in the metric's unit, or null if it has no single value. */
export function pooledValueOf({ metrics, evidence }: ScenarioResult, { metric, statistic }: Figure): number | null {
  const statistics = metrics[metric.name];
  if (!statistics?.count || statistic === 'range') return null;
  if (isStored(statistic)) return statistics[statistic];
  return percentileOf(evidence.samples.of(metric.name).counted(), percentOf(statistic)!, metric.unit);
}

const STORED = ['min', 'mean', 'p50', 'p90', 'p99', 'max'] as const;

function isStored(statistic: string): statistic is (typeof STORED)[number] {
  return STORED.some((each) => each === statistic);
}
