import { invocation } from '../../base/text/commands.ts';
import { latencyPartsOf } from '../../metrics/availability/latency-parts.ts';
import { LATENCY } from '../../metrics/availability/operation-latency.ts';
import { type Metric, metricsIn } from '../../metrics/metric.ts';
import { metricsOf } from '../../metrics/registry.ts';
import { estimatedPercentOf, isOnlyShown } from '../../metrics/statistics/bounds.ts';
import { PERCENTILE_PATTERN } from '../../metrics/statistics/statistics.ts';
import { expressedElsewhere, synonymOf } from '../../options/synonyms.ts';
import { readQuantity } from '../fields/distribution-map.ts';
import { readLeaf } from '../fields/leaf.ts';
import { DURATION, RATE, SHARE } from '../fields/quantity.ts';
import { type Fix, renamedTo, renames, renaming, replacing } from '../fixes/fix.ts';
import type { MetricExpectation, Scenario } from '../scenario.ts';
import { positionOf } from '../text/problem.ts';
import { asMap, listed } from '../text/section.ts';
import { described, type MapEntry, shortened, type Tree, textOf, valueAt } from '../text/tree.ts';
import { warnAboutBound } from '../warnings/bounds.ts';
import { nameMeant } from './metric-words.ts';
import type { Reading, Topology } from './topology.ts';

export const STATISTICS = ['min', 'mean', 'p50', 'p90', 'p99', 'max'] as const;
/** Matches the name of any statistic, including any percentile. */
export const STATISTIC_PATTERN = `(?:min|mean|max|${PERCENTILE_PATTERN})`;
const KEYS = ['atMost', 'atLeast', 'confidence'];
type Statistic = NonNullable<MetricExpectation['stat']>;

/**
 * Reads `expect.metrics`. Each entry is `name[.stat]: { atMost, atLeast, confidence }`, or `{}` to report a metric
 * without checking it.
 */
export function readMetrics(
  tree: Tree | null,
  topology: Topology | null,
  run: Scenario['run'],
  reading: Reading,
): readonly MetricExpectation[] {
  const parts = latencyPartsOf(topology?.workload, topology?.regions);
  const known = [...reading.registry.metrics, ...parts, ...metricsIn(topology?.protocol.metrics ?? [])];
  const map = asMap(tree, 'metrics', reading.problems, undefined, asReported(tree));
  return (map?.entries ?? []).flatMap((entry) => readMetric(entry, known, topology, run, reading) ?? []);
}

function readMetric(
  entry: MapEntry,
  known: readonly Metric[],
  topology: Topology | null,
  run: Scenario['run'],
  reading: Reading,
): MetricExpectation | null {
  const { problems } = reading;
  const name = entry.key;
  const found = findMetric(entry, known, topology, reading);
  const map = asMap(
    entry.value,
    entry.key,
    problems,
    'a bound such as { atMost: … } or { atLeast: … }',
    asBound(entry.value, found?.metric),
  );
  if (found === null || map === null) return null;
  for (const { key, keySpan } of map.entries) {
    if (KEYS.includes(key)) continue;
    const bound = alikeBound(key);
    const fixes =
      bound === null
        ? renames(keySpan, key, KEYS)
        : [{ edits: [renaming(keySpan, key, bound)], words: `'${bound}'`, ...guessIfStrict(key) }];
    problems.error(keySpan, `unknown bound '${shortened(key)}'`, { expected: 'atMost, atLeast or confidence', fixes });
  }
  const [most, least] = [valueAt(map, 'atMost'), valueAt(map, 'atLeast')];
  const atMost = most === null ? null : readBound(most, found.metric, reading);
  const atLeast = least === null ? null : readBound(least, found.metric, reading);
  if (least !== null && atMost !== null && atLeast !== null && atLeast > atMost) {
    problems.error(least.span, "'atLeast' is above 'atMost'");
  }
  const { metric, stat } = found;
  const bound = { name, metric: metric.name, stat, atMost, atLeast, position: positionOf(entry.keySpan) };
  warnAboutBound(bound, metric, run, entry.keySpan, problems);
  const written = valueAt(map, 'confidence');
  // A limit that is invalid has its own error.
  const hasInvalidLimit = isOnlyShown(bound) && (most ?? least) !== null;
  const confidence = written === null || hasInvalidLimit ? null : readConfidence(written, bound, reading);
  return confidence === null ? bound : { ...bound, confidence };
}

/** Only a percentile has limits that hold for every distribution: one rare seed can move a mean or a maximum at will. */
function readConfidence(tree: Tree, bound: MetricExpectation, { problems }: Reading): number | null {
  if (estimatedPercentOf(bound.stat) === null) {
    const percentile = `${bound.metric}.${bound.atMost === null && bound.atLeast !== null ? 'p1' : 'p99'}`;
    problems.error(
      tree.span,
      "'confidence' needs a percentile, because no number of seeds limits a mean or an extreme",
      {
        suggestion: `Set the bound on a percentile such as '${percentile}', or remove 'confidence'.`,
      },
    );
    return null;
  }
  if (isOnlyShown(bound)) {
    problems.error(tree.span, "'confidence' needs a bound", { suggestion: "Add 'atMost' or 'atLeast'." });
    return null;
  }
  const confidence = readQuantity(tree, SHARE, problems);
  if (confidence === null || (confidence > 0.5 && confidence < 1)) return confidence;
  problems.error(tree.span, "'confidence' must be above 50% and below 100%", {
    expected: 'a level such as 95% or 99%',
  });
  return null;
}

/** A list of names asks for metrics that are reported without a bound. */
function asReported(tree: Tree | null): readonly Fix[] {
  const names = tree?.kind === 'list' ? tree.items.map(textOf) : [];
  if (tree === null || names.length === 0 || names.includes(null)) return [];
  const text = `{ ${names.map((name) => `${name}: {}`).join(', ')} }`;
  return [{ edits: [replacing(tree.span, text)], words: `'${text}'`, isPartial: true }];
}

/** A plain value, such as `2s` or `"< 2s"`, is a bound on the side on which the metric is worse. */
function asBound(tree: Tree, metric: Metric | undefined): readonly Fix[] {
  const [, sign = '', value] = (tree.kind === 'scalar' && /^([<>]?=?)\s*(\d.*)$/.exec(tree.text)) || [];
  if (value === undefined) return [];
  const isLower = /[<>]/.test(sign) ? sign.startsWith('>') : metric?.moreIsBetter;
  const text = `{ ${isLower ? 'atLeast' : 'atMost'}: ${value} }`;
  // A plain count, as in `lost-writes: 2`, may be meant exactly, or as either limit.
  const comparison = sign === '' && Number(value) > 0 ? '=' : sign;
  return [{ edits: [replacing(tree.span, text)], words: `'${text}'`, ...guessIfStrict(comparison) }];
}

/** A bound includes its limit, so `lost-writes: { below: 1 }` would come to allow a lost write. */
function guessIfStrict(comparison: string): Pick<Fix, 'isGuess' | 'isPartial'> {
  const isStrict = /^(below|under|above|over|\w+Than|lt|gt|[<>=])$/i.test(comparison);
  return isStrict ? { isGuess: true, isPartial: true } : {};
}

function alikeBound(key: string): string | null {
  if (/^(max|maximum|below|under|lessThan|most|lte?|<=?)$/i.test(key)) return 'atMost';
  if (/^(min|minimum|above|over|moreThan|greaterThan|least|gte?|>=?)$/i.test(key)) return 'atLeast';
  return null;
}

/** A metric name may contain a dot, so try the whole key before treating its last part as a statistic. */
function findMetric(
  { key, keySpan }: MapEntry,
  metrics: readonly Metric[],
  topology: Topology | null,
  { problems, registry }: Reading,
): { metric: Metric; stat: Statistic | null } | null {
  // The protocol's own metrics come last, and may replace a common one.
  const named = (name: string): Metric | undefined => metrics.findLast((metric) => metric.name === name);
  const whole = named(key);
  if (whole !== undefined) return { metric: whole, stat: null };
  const dot = /\.p\d+\.\d+$/.exec(key)?.index ?? key.lastIndexOf('.');
  const [name, last] = dot < 0 ? [key, null] : [key.slice(0, dot), key.slice(dot + 1)];
  const metric = named(name);
  if (topology?.workload && name.startsWith(`${LATENCY}.`) && metric === undefined) {
    const parts = metrics.map((each) => each.name).filter((each) => each.startsWith(`${LATENCY}.`));
    problems.error(keySpan, `unknown metric '${shortened(key)}'`, {
      choices: listed(parts),
      fixes: renames(keySpan, name, parts),
    });
    return null;
  }
  if (metric === undefined) {
    // Metrics that are specific to the protocol come first, because a long list is truncated.
    const own =
      topology === null
        ? metrics
        : [
            ...metrics.filter(({ appliesTo }) => appliesTo?.(topology.protocol)),
            ...metricsIn(topology.protocol.metrics ?? []),
            ...metricsOf({}).filter(({ appliesTo }) => appliesTo === undefined),
          ];
    const names = [...new Set(own.map((entry) => entry.name))];
    const close = synonymOf(name, names) ?? nameMeant(key, metrics) ?? nameMeant(name, metrics);
    const isWhole = close !== null && last !== null && !new RegExp(`^${STATISTIC_PATTERN}$`).test(last);
    const fixes = close === null ? [] : [renamedTo(keySpan, isWhole ? key : name, close)];
    const elsewhere = expressedElsewhere(name);
    const isBuiltIn = topology !== null && registry.protocols.some((each) => each.name === topology.protocol.name);
    const list = `See: ${invocation.program} list metrics${isBuiltIn ? ` --protocol ${topology.protocol.name}` : ''}`;
    problems.error(keySpan, `unknown metric '${shortened(key)}'`, {
      choices: listed(names),
      fixes,
      suggestion: list,
      ...(elsewhere !== null && { choices: null, fixes: [], suggestion: elsewhere }),
    });
    return null;
  }
  const stat = new RegExp(`^${STATISTIC_PATTERN}$`).test(last ?? '') ? (last as Statistic) : null;
  if (stat === null) {
    const expected = 'min, mean, max, or a percentile such as p95 or p99.9';
    const fixes = renames(keySpan, last ?? '', STATISTICS);
    problems.error(keySpan, `unknown statistic '${shortened(last ?? '')}' of ${name}`, { expected, fixes });
  }
  return { metric, stat };
}

/** Reads a bound in the metric's unit: milliseconds, a fraction from 0 to 1, a rate per second, or a count. */
function readBound(tree: Tree, { unit, name }: Metric, { problems }: Reading): number | null {
  if (unit === 'ms') {
    const durationUs = readQuantity(tree, DURATION, problems);
    return durationUs === null ? null : durationUs / 1000;
  }
  if (unit === 'share') return readQuantity(tree, SHARE, problems);
  if (unit === '1/s') return readQuantity(tree, RATE, problems);
  if (tree.kind === 'scalar' && typeof tree.value === 'string') {
    const expected = 'a number without a unit, such as 0 or 5.9';
    problems.error(tree.span, `${described(tree)} is not valid here, because ${name} is a count`, { expected });
    return null;
  }
  const number = readLeaf(tree, { kind: 'number', about: '', default: null }, problems);
  return typeof number === 'number' ? number : null;
}
