import { isLatencyPart } from '../../metrics/availability/latency-parts.js';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import { START_UP_TIME } from '../../metrics/availability/start-up.js';
import { SPLIT_BRAIN_TIME } from '../../metrics/leadership/split-brain.js';
import { estimatedMeanOf, type Metric } from '../../metrics/metric.js';
import { wilsonInterval } from '../../metrics/statistics/intervals.js';
import { totalOf } from '../../metrics/statistics/statistics.js';
import type { ScenarioResult, Statistics } from '../../runner/result.js';
import { AT_LEAST, duration, number, perInWords, shareRoundedDown } from '../../text/quantities.js';
import { metricFigure, statisticFigure } from '../metric-figures.js';
import type { Painter } from '../painter.js';
import { type Column, columnsFor, hasFigures, isAllCensored, supports } from './percentiles.js';
import { tableLines } from './table.js';
import { flow, hang, headingWidth, section, widest, withCommas, wrap } from './text.js';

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
  /** The part that states the metric's maximum, if one does. */
  readonly maximumIn?: 'value' | 'remark';
}

/** Selects the available time, the goodput of transactions, the latency, the changes of leader, and any lost writes. */
export function serviceFiguresOf(result: ScenarioResult): readonly ServiceFigure[] {
  const { metrics, scenario } = result;
  const hasGoodput = scenario.protocol.transactions !== undefined && metrics.goodput?.count;
  return [
    ...(metrics['available-time']?.count ? [availableTime(result)] : []),
    ...slowStartUp(result),
    ...(hasGoodput ? [{ name: 'goodput', value: meanOf(result, 'goodput') }] : []),
    ...(metrics['lost-writes']?.max ? [lostWrites(metrics['lost-writes'])] : []),
    ...(metrics['operation-latency']?.count ? [latency(result), ...differingLatencies(result)] : []),
    ...(metrics['leader-changes']?.count ? [leaderChanges(metrics['leader-changes'])] : []),
  ];
}

export function shortServiceLine(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  const items = serviceFiguresOf(result).map((each) => inLine(each, painter));
  return section(painter.dim('service'), flow(items, ' · ', columns - headingWidth));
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
  return [{ name: START_UP_TIME, value: statistics.count > 1 ? ofSeveral : longest, maximumIn: 'value' }];
}

function leaderChanges({ min, max }: Statistics): ServiceFigure {
  const range = min === max ? number(max ?? 0) : `${number(min ?? 0)} to ${number(max ?? 0)}`;
  return { name: 'leader-changes', value: range, ...(min !== max && { maximumIn: 'value' }) };
}

function meanOf(result: ScenarioResult, name: string): string {
  return statisticFigure(result, name, 'mean');
}

function availableTime(result: ScenarioResult): ServiceFigure {
  const threshold = duration(result.scenario.expect.outageThresholdUs);
  return { name: 'available-time', value: meanOf(result, 'available-time'), remark: `outage threshold ${threshold}` };
}

/**
 * Formats the lines that summarize service quality and cost, such as `fault-tolerance 100 % (at least 98.1 %) ·
 * lost-writes 0 · …`
 */
export function serviceLines(result: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  const { metrics } = result;
  const has = (name: string) => (metrics[name]?.count ?? 0) > 0;
  const service = [
    has('availability') ? availability(result) : '',
    has('available-time') ? inLine(availableTime(result), painter) : '',
    has('fault-tolerance') ? faultTolerance(result) : '',
    has('lost-writes') ? inLine(lostWrites(metrics['lost-writes']!), painter) : '',
  ];
  const cost = [
    has('operation-latency') ? inLine(latency(result), painter) : '',
    has('messages-per-operation') ? messages(result) : '',
    has('syncs-per-operation') ? `syncs-per-operation ${meanOf(result, 'syncs-per-operation')}` : '',
  ];
  const lines = (items: readonly string[]) => {
    return flow(
      items.filter((item) => item !== ''),
      ' · ',
      columns - headingWidth,
    );
  };
  return [...section(painter.dim('service'), lines(service)), ...section(painter.dim('cost'), lines(cost))];
}

/**
 * Formats the availability. Operations within a run are not independent, so the worst seed is reported instead of a
 * confidence interval.
 */
function availability(result: ScenarioResult): string {
  const { mean, min, count } = result.metrics.availability!;
  const worst = count > 1 && min !== mean ? ` (worst seed ${metricFigure(result, 'availability', min)})` : '';
  return `availability ${meanOf(result, 'availability')}${worst}`;
}

/** Formats the fault tolerance metric. Each occurrence of a fault counts as one statistical trial. */
function faultTolerance(result: ScenarioResult): string {
  const { mean, count } = result.metrics['fault-tolerance']!;
  const { low } = wilsonInterval(Math.min(count, (mean ?? 0) * count), count);
  return `fault-tolerance ${meanOf(result, 'fault-tolerance')} (at least ${shareRoundedDown(low)})`;
}

function lostWrites(statistics: Statistics): ServiceFigure {
  const { count, max } = statistics;
  const lost = totalOf(statistics);
  const remark = lost > 0 && count > 1 ? `up to ${number(max ?? 0)} in one seed` : undefined;
  const maximumIn = remark === undefined ? 'value' : 'remark';
  return { name: 'lost-writes', value: number(lost), remark, isAlarming: lost !== 0, maximumIn };
}

function messages(result: ScenarioResult): string {
  const text = `messages-per-operation ${meanOf(result, 'messages-per-operation')}`;
  if (!result.metrics['heartbeats-per-operation']?.count) return text;
  return `${text} (${meanOf(result, 'heartbeats-per-operation')} heartbeats)`;
}

function latency(result: ScenarioResult, name = LATENCY): ServiceFigure {
  const { p50, p99, count } = result.metrics[name]!;
  const median = { name, value: metricFigure(result, name, p50) };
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
        : `${name}: ${withCommas(censored)} of ${withCommas(count)} unfinished at the end of the run${estimate}`,
  };
}
