import { type Bound, figure, joined, missing } from '../../core/base/text/quantities.ts';
import type { Statistics } from '../../core/runner/scenario-result.ts';
import { statisticParts } from '../metric-figures.ts';
import { tableLines } from './table.ts';
import { plural, printable } from './text.ts';

/** The result of one scenario in one sweep. */
export interface TrendPoint {
  /** Identifies the sweep, for example by commit or date. */
  readonly label: string;
  readonly seeds: { readonly run: number; readonly failed: number };
  /** The metric's statistics, or null if it has no samples. */
  readonly statistics: Statistics | null;
  /** The revision of the metric's definition. Default: 1. */
  readonly revision?: number;
}

const BAR_COLUMNS = 40;
/** The minimum number of sweeps needed to compare the older half of the sweeps with the newer half. */
const LEAST_TO_COMPARE = 6;

/** The statistic that shows the worst samples of a metric. */
type Tail = 'p99' | 'min';

/**
 * Formats one scenario's results over many sweeps. Each sweep gets a table row that shows its failures, its median, and
 * its tail value with a bar. Individual sweeps are noisy, so a final line compares the medians of the older and newer
 * halves of the series.
 */
export function trendTable(
  scenario: string,
  metric: string,
  points: readonly TrendPoint[],
  tail: Tail = 'p99',
): string {
  const title = `${printable(scenario)}  ${printable(metric)}`;
  const revisions = [...new Set(points.map(({ revision = 1 }) => revision))];
  if (revisions.length <= 1) return tableOf(title, points, tail);
  const tables = revisions.map((each) =>
    tableOf(
      `${title} (definition ${each})`,
      points.filter(({ revision = 1 }) => revision === each),
      tail,
    ),
  );
  return [...tables, '  The definition of this metric changed, so these tables are not comparable.'].join('\n');
}

function tableOf(title: string, points: readonly TrendPoint[], tail: Tail): string {
  const unit = points.find(({ statistics }) => statistics !== null)?.statistics?.unit ?? 'count';
  const tails = points.map(({ statistics }) => statistics?.[tail] ?? null);
  const known = tails.filter((value) => value !== null);
  const longest = Math.max(0, ...known.filter(Number.isFinite));
  const bar = (value: number | null) => {
    if (value === null || longest === 0) return '';
    return '█'.repeat(Math.round((Math.min(value, longest) / longest) * BAR_COLUMNS));
  };
  const separators = {
    p50: separatorsOf(
      points.map(({ statistics }) => statistics?.p50 ?? null),
      unit,
    ),
    [tail]: separatorsOf(tails, unit),
  };
  const cell = (statistics: Statistics | null, which: 'p50' | Tail) =>
    statistics === null ? missing : joined(statisticParts(statistics, which, separators[which]!));
  const rows = [
    ['', 'failed', 'p50', tail, ''],
    ...points.map(({ label, seeds, statistics }, index) => [
      printable(label),
      `${seeds.failed}/${seeds.run}`,
      cell(statistics, 'p50'),
      cell(statistics, tail),
      bar(tails[index]!),
    ]),
  ];
  const lines = tableLines(rows, { gap: 2, align: ['left', 'right', 'right', 'right'] }).map((line) => `  ${line}`);
  return [title, ...lines, ...drift(known, unit, tail)].join('\n');
}

/**
 * Reports do not store their bounds, and a bound may lie between two values that round alike. Returns limits between
 * such values, so that they get enough digits to differ.
 */
function separatorsOf(values: readonly (number | null)[], unit: Statistics['unit']): readonly Bound[] {
  const sorted = [...new Set(values.filter((value) => value !== null).filter(Number.isFinite))].sort((a, b) => a - b);
  return sorted.slice(1).flatMap((higher, index) => {
    const lower = sorted[index]!;
    const middle = (lower + higher) / 2;
    return figure(lower, unit) === figure(higher, unit) ? [{ atLeast: middle, atMost: middle }] : [];
  });
}

function drift(values: readonly number[], unit: Statistics['unit'], tail: Tail): readonly string[] {
  if (values.length < LEAST_TO_COMPARE) return [];
  const half = Math.floor(values.length / 2);
  const [before, after] = [medianOf(values.slice(0, half)), medianOf(values.slice(-half))];
  // A median of lower limits would not show a direction.
  if (!Number.isFinite(before) || !Number.isFinite(after)) return [];
  const percent = Math.round((after / before - 1) * 100);
  const change = Number.isFinite(percent) ? ` (${percent > 0 ? '+' : ''}${percent} %)` : '';
  const sweeps = `first ${plural(half, 'sweep')}`;
  return [
    `  median ${tail}: ${figure(before, unit)} in the ${sweeps}, ${figure(after, unit)} in the last ${half}${change}`,
  ];
}

/** For an even number of values, returns the lower median. */
function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)]!;
}
