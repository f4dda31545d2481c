import { AT_LEAST, duration, number, perInWords, shareRoundedDown } from '../../core/base/text/quantities.ts';
import { AVAILABLE_TIME } from '../../core/metrics/availability/availability.ts';
import { isLatencyPart } from '../../core/metrics/availability/latency-parts.ts';
import { LOST_WRITES } from '../../core/metrics/availability/lost-writes.ts';
import { LATENCY } from '../../core/metrics/availability/operation-latency.ts';
import { START_UP_TIME } from '../../core/metrics/availability/start-up.ts';
import { SPLIT_BRAIN_TIME } from '../../core/metrics/leadership/split-brain.ts';
import { estimatedMeanOf, type Metric } from '../../core/metrics/metric.ts';
import { IN_DOUBT_TIME } from '../../core/metrics/protocol/in-doubt.ts';
import { wilsonInterval } from '../../core/metrics/statistics/intervals.ts';
import { totalOf, whyCensored } from '../../core/metrics/statistics/statistics.ts';
import type { ScenarioResult, Statistics } from '../../core/runner/scenario-result.ts';
import { type Figure, protocolFiguresOf, textOf } from '../main-figures.ts';
import { metricFigure, statisticFigure } from '../metric-figures.ts';
import type { Painter } from '../painter.ts';
import { type Column, columnsFor, hasFigures, isAllCensored, supports } from './percentiles.ts';
import { tableLines } from './table.ts';
import { flow, hang, headingWidth, section, widest, widthOf, withCommas, wrap } from './text.ts';

/** The metrics that `serviceLines` prints. */
const inServiceLines: ReadonlySet<string> = new Set([
  'availability',
  'available-time',
  'fault-tolerance',
  'lost-writes',
  'messages-per-operation',
  'syncs-per-operation',
  'heartbeats-per-operation',
  'operation-latency',
]);

/** A single figure, which the terminal prints as `name value (remark)`. */
export interface ServiceFigure {
  readonly name: string;
  readonly value: string;
  readonly remark?: string | undefined;
  readonly isAlarming?: boolean;
  /** The metric whose maximum the value states, if it states one. */
  readonly maximumOf?: string;
}

/** Selects the main figures that no table of the report has, a slow start-up and the changes of leader. */
export function serviceFiguresOf(result: ScenarioResult): readonly ServiceFigure[] {
  const { metrics } = result;
  const isHarmless = ({ name, moreIsBetter }: Metric) => !moreIsBetter && metrics[name]!.max === 0;
  const main = untabulatedFiguresOf(result, false).filter(({ metric }) => !isHarmless(metric));
  return [
    ...main.map((figure) => serviceFigureOf(figure, result)),
    ...(metrics[LATENCY]?.count ? [latency(result), ...differingLatencies(result)] : []),
    ...slowStartUp(result),
    ...(metrics['leader-changes']?.count ? [leaderChanges(metrics['leader-changes'])] : []),
  ];
}

/** The tables have percentiles, but no means. The latency has its own form, and so has the doubt of a blocked participant. */
function untabulatedFiguresOf(result: ScenarioResult, verbose: boolean): readonly Figure[] {
  const measured = otherMetricsOf(result, verbose).map(({ name }) => name);
  const isInTable = ({ name, afterFault, isDetail }: Metric) =>
    measured.includes(name) || (afterFault !== undefined && (verbose || isDetail !== true));
  const hasOwnForm = ({ name }: Metric) =>
    name === LATENCY || (name === IN_DOUBT_TIME && result.evidence.blockedSeeds > 0);
  return protocolFiguresOf([result]).filter(
    ({ metric, statistic }) =>
      !hasOwnForm(metric) && (!isInTable(metric) || (statistic === 'mean' && result.metrics[metric.name]!.count > 1)),
  );
}

function serviceFigureOf(figure: Figure, result: ScenarioResult): ServiceFigure {
  const { metric, statistic } = figure;
  const plain: ServiceFigure = {
    name: labelOf(result, metric.name, statistic),
    value: textOf(result, figure),
    ...(statistic === 'max' && { maximumOf: metric.name }),
  };
  if (metric.name === AVAILABLE_TIME)
    return { ...plain, remark: `outage threshold ${duration(result.scenario.expect.outageThresholdUs)}` };
  if (metric.name !== LOST_WRITES) return plain;
  const statistics = result.metrics[LOST_WRITES]!;
  const lost = totalOf(statistics);
  const remark = lost > statistics.max! ? `${number(lost)} in all seeds` : undefined;
  return { ...plain, remark, isAlarming: lost !== 0 };
}

/** A bound may show another statistic of the same metric, so a figure names its own, unless there is only one sample. */
function labelOf({ metrics }: ScenarioResult, name: string, statistic: Figure['statistic']): string {
  return metrics[name]!.count > 1 ? `${name}.${statistic}` : name;
}

export function shortServiceLine(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  const items = serviceFiguresOf(result).map((each) => inLine(each, painter));
  return section(painter.dim('service'), flowed(items, columns));
}

/** In a narrow terminal, a remark may need a line of its own. */
function flowed(items: readonly string[], columns: number): readonly string[] {
  const width = columns - headingWidth;
  return flow(
    items.filter((item) => item !== ''),
    ' · ',
    width,
  ).flatMap((line) => (widthOf(line) <= width ? line : line.split(/ (?=\()/)));
}

function inLine({ name, value, remark, isAlarming }: ServiceFigure, painter: Painter): string {
  const text = remark === undefined ? `${name} ${value}` : `${name} ${value} (${remark})`;
  return isAlarming ? painter.warn(text) : text;
}

/** `available-time` leaves out the start-up, so one that is as long as an outage is shown beside it. */
function slowStartUp(result: ScenarioResult): readonly ServiceFigure[] {
  const {
    metrics,
    scenario: { expect },
    evidence,
  } = result;
  const statistics = metrics[START_UP_TIME];
  if (statistics?.unit !== 'ms' || statistics.max! * 1000 <= expect.outageThresholdUs) return [];
  // A fault before the first answer prolongs this time, and `available-time` does count the time after that fault.
  if (evidence.fired.values().some(({ firstUs }) => firstUs < statistics.max! * 1000)) return [];
  const longest = statisticFigure(result, START_UP_TIME, 'max');
  const ofSeveral = statistics.censored === 0 ? `up to ${longest}` : `${longest} in the worst seed`;
  return [{ name: START_UP_TIME, value: statistics.count > 1 ? ofSeveral : longest, maximumOf: START_UP_TIME }];
}

function leaderChanges({ min, max }: Statistics): ServiceFigure {
  const range = min === max ? number(max ?? 0) : `${number(min ?? 0)} to ${number(max ?? 0)}`;
  return { name: 'leader-changes', value: range, ...(min !== max && { maximumOf: 'leader-changes' }) };
}

function meanOf(result: ScenarioResult, name: string): string {
  return statisticFigure(result, name, 'mean');
}

function namedMeanOf(result: ScenarioResult, name: string): string {
  return `${labelOf(result, name, 'mean')} ${meanOf(result, name)}`;
}

/**
 * Formats the lines that summarize service quality and cost, such as `fault-tolerance.mean 100 % (at least 98.1 %) ·
 * lost-writes.max 0 · …`
 */
export function serviceLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  const { metrics } = result;
  const has = (name: string) => (metrics[name]?.count ?? 0) > 0;
  const service = [
    has('availability') ? availability(result) : '',
    has('fault-tolerance') ? faultTolerance(result) : '',
    ...untabulatedFiguresOf(result, true).map((figure) => inLine(serviceFigureOf(figure, result), painter)),
  ];
  const cost = [
    has('operation-latency') ? inLine(latency(result), painter) : '',
    has('messages-per-operation') ? messages(result) : '',
    has('syncs-per-operation') ? namedMeanOf(result, 'syncs-per-operation') : '',
  ];
  return [
    ...section(painter.dim('service'), flowed(service, columns)),
    ...section(painter.dim('cost'), flowed(cost, columns)),
  ];
}

/**
 * Formats the availability. Operations within a run are not independent, so the worst seed is reported instead of a
 * confidence interval.
 */
function availability(result: ScenarioResult): string {
  const { mean, min, count } = result.metrics.availability!;
  const worst = count > 1 && min !== mean ? ` (worst seed ${metricFigure(result, 'availability', min)})` : '';
  return namedMeanOf(result, 'availability') + worst;
}

/** Formats the fault tolerance metric. Each occurrence of a fault counts as one statistical trial. */
function faultTolerance(result: ScenarioResult): string {
  const { mean, count } = result.metrics['fault-tolerance']!;
  const { low } = wilsonInterval(Math.min(count, (mean ?? 0) * count), count);
  return `${namedMeanOf(result, 'fault-tolerance')} (at least ${shareRoundedDown(low)})`;
}

function messages(result: ScenarioResult): string {
  const text = namedMeanOf(result, 'messages-per-operation');
  if (!result.metrics['heartbeats-per-operation']?.count) return text;
  return `${text} (${meanOf(result, 'heartbeats-per-operation')} heartbeats)`;
}

function latency(result: ScenarioResult, name = LATENCY): ServiceFigure {
  const { p50, p99, count } = result.metrics[name]!;
  const median = { name: labelOf(result, name, 'p50'), value: metricFigure(result, name, p50) };
  return supports({ count }, 'p99') ? { ...median, remark: `p99 ${metricFigure(result, name, p99)}` } : median;
}

/** Parts of the latency differ if one median exceeds another by this factor. A median needs this many samples to count. */
const DIFFERENT_PARTS = { factor: 1.25, samples: 20 };

/** Returns the latency by operation and by region, each only if its parts differ. */
function differingLatencies(result: ScenarioResult): readonly ServiceFigure[] {
  const { metrics, evidence } = result;
  const measured = evidence.metrics.filter(isLatencyPart).filter(({ name }) => metrics[name]?.count);
  return [...Map.groupBy(measured, ({ by }) => by).values()].flatMap((parts) => {
    const medians = parts
      .map(({ name }) => metrics[name]!)
      .flatMap(({ count, p50 }) => (count >= DIFFERENT_PARTS.samples ? p50! : []));
    const differ = Math.max(...medians) > DIFFERENT_PARTS.factor * Math.min(...medians);
    return differ ? parts.map(({ name }) => latency(result, name)) : [];
  });
}

const OF_LEADERS: readonly string[] = ['leaderless-time', 'split-brain-time'];

/** Returns the measured metrics that are not already shown in the service summary or the recovery tables. */
export function otherMetricsOf({ metrics, evidence }: ScenarioResult, verbose: boolean): readonly Metric[] {
  const inRateTables = new Set(
    evidence.metrics.flatMap(({ name, duringFault }) => (duringFault ? [name, duringFault.baseline] : [])),
  );
  // Any program could report a leader. If none does in any seed, the protocol probably has none.
  const lacksLeader = evidence.metrics.some(({ name }) => name === 'leader-changes' && !metrics[name]?.count);
  const showsDetail = (name: string) => verbose && !(lacksLeader && OF_LEADERS.includes(name));
  return evidence.metrics
    .filter(
      ({ name, afterFault }) =>
        (metrics[name]?.count ?? 0) > 0 &&
        !inServiceLines.has(name) &&
        !inRateTables.has(name) &&
        afterFault === undefined,
    )
    .filter(
      ({ name, isDetail = false }) =>
        showsDetail(name) || !(typeof isDetail === 'function' ? isDetail(metrics) : isDetail),
    );
}

export interface MeasuredRow {
  readonly name: string;
  readonly about: string;
  readonly per: string;
  readonly statistics: Statistics;
  format(column: Column): string;
  /** Counts the unfinished samples, or is empty if there are none. */
  readonly censored: string;
}

/** Returns the rows for the metrics that `otherMetricsOf` selects. */
export function measuredRowsOf(result: ScenarioResult, verbose: boolean): readonly MeasuredRow[] {
  // The short report explains two leaders in a sentence, and leaves the parts of a metric to the verbose one.
  const listed = otherMetricsOf(result, verbose).filter(
    ({ name, isBreakdown }) => verbose || !(isBreakdown || name === SPLIT_BRAIN_TIME),
  );
  // The parts of a metric, such as `abort-rate.voted-no`, follow it.
  const position = ({ name }: Metric) => listed.findIndex((each) => each.name.split('.')[0] === name.split('.')[0]);
  return listed.toSorted((a, b) => position(a) - position(b)).map((metric) => measuredRowOf(metric, result));
}

/** Formats the rows of `measuredRowsOf` as a table. */
export function otherMetrics(
  result: ScenarioResult,
  painter: Painter,
  columns: number,
  verbose: boolean,
): readonly string[] {
  const all = measuredRowsOf(result, verbose);
  if (all.length === 0) return [];
  const rows = all.filter(({ statistics }) => hasFigures(statistics));
  const supported = columnsFor(rows.map(({ statistics }) => statistics));
  const areSingle = supported.length === 1;
  const layout = (shown: readonly Column[], showsPer = false) => {
    if (rows.length === 0) return [painter.bold('measured')];
    const headings = areSingle ? ['value'] : ['samples', ...shown];
    const head = [painter.bold('measured'), ...headings.map((name) => painter.dim(name))];
    const body = rows.map(({ name, per, statistics, format }) => [
      `  ${name}${showsPer ? per : ''}  `,
      ...(areSingle ? [] : [withCommas(statistics.count)]),
      ...shown.map((column) => (supports(statistics, column) ? format(column) : '')),
    ]);
    return tableLines([head, ...body], { gap: 2, align: ['left', ...headings.map(() => 'right' as const)] });
  };
  const labelled = layout(supported, true);
  const isRoomy = widest(labelled) <= columns;
  const full = isRoomy ? labelled : layout(supported);
  // A narrow table says what each rate is per in a note, so that it can keep its columns.
  const notes = isRoomy ? [] : rows.filter(({ per }) => per !== '').map(({ name, per }) => `${name} is${per}`);
  const below = (texts: readonly string[]) =>
    hang('  ', wrap(texts.join(', '), columns - 2)).filter((text) => text.trim() !== '');
  const censored = all.filter((row) => row.censored !== '').map((row) => row.censored);
  return [
    ...(widest(full) <= columns ? full : layout(supported.filter((column) => column === 'p50' || column === 'max'))),
    ...below(notes).map((text) => painter.dim(text)),
    ...below(censored).map((text) => painter.warn(text)),
  ];
}

export function measuredRowOf(metric: Metric, result: ScenarioResult): MeasuredRow {
  const { name, about, per } = metric;
  const { metrics } = result;
  const format = (column: Column) => statisticFigure(result, name, column, AT_LEAST);
  const mean = estimatedMeanOf(metric, metrics);
  const estimate =
    mean === null || isAllCensored(metrics[name]!) ? '' : `; its mean is about ${metricFigure(result, name, mean)}`;
  const statistics = metrics[name]!;
  const { count, censored } = statistics;
  return {
    name,
    about,
    per: perInWords(per),
    statistics,
    format,
    censored:
      censored === 0
        ? ''
        : `${name}: ${withCommas(censored)} of ${withCommas(count)} ${whyCensored(statistics)}${estimate}`,
  };
}
