import type { ScenarioResult } from '../../runner/result.js';
import { comparedVerdict } from '../../verdicts/verdicts.js';
import { labelOf } from '../label.js';
import type { Painter } from '../painter.js';
import { summaryFiguresOf } from '../summary-figures.js';
import { tableLines } from './table.js';
import { cut, left, printable, widest } from './text.js';
import { badge, causeCell, seedsCell, totalsInWords, verdictLine } from './verdict.js';

/**
 * The minimum width of the scenario name column. Other columns are dropped to keep the name column at least this wide.
 */
const narrowestName = 24;

/** Formats one row per scenario. Columns that are empty or do not fit are omitted. */
export function summaryTable(results: readonly ScenarioResult[], painter: Painter, columns: number): readonly string[] {
  const badges = results.map(({ verdict }) => badge(verdict, painter));
  const badgeWidth = widest(badges) + 2;
  const widestName = widest(
    results.map(({ scenario }) => labelOf(scenario)),
    8,
  );
  const byWeight = [
    { title: 'seeds', cell: seedsCell },
    { title: 'cause', cell: causeCell },
    ...summaryFiguresOf(results),
  ];
  const candidates = byWeight
    .map(({ title, cell }) => {
      const cells = results.map(cell);
      return { title, cells, width: widest([title, ...cells]) + 2 };
    })
    .filter(({ cells }) => cells.some((cell) => cell !== ''));
  const shown = fitting(candidates, columns - badgeWidth - Math.min(widestName, narrowestName));
  const room = columns - badgeWidth - shown.reduce((sum, { width }) => sum + width, 0);
  const nameWidth = Math.min(widestName, room);
  const header = ['', left('scenario', nameWidth), ...shown.map(({ title }) => title)];
  const rows = results.map(({ scenario }, row) => {
    return [badges[row]!, cut(labelOf(scenario), nameWidth), ...shown.map(({ cells }) => cells[row]!)];
  });
  const align = ['left', 'left', ...shown.map(() => 'right' as const)] as const;
  const [head, ...body] = tableLines([header, ...rows], { gap: 2, align });
  return [painter.dim(head!), ...body];
}

function fitting<Sized extends { readonly width: number }>(
  candidates: readonly Sized[],
  room: number,
): readonly Sized[] {
  let left = room;
  return candidates.filter(({ width }) => {
    left -= width;
    return left >= 0;
  });
}

/** Formats the totals, such as `12 scenarios, 240 seeds: 11 passed, 1 failed`. */
export function lastLine(
  results: readonly ScenarioResult[],
  painter: Painter,
  columns: number,
  skipped = 0,
  unmatched: readonly string[] = [],
): readonly string[] {
  const verdict = comparedVerdict(results, undefined, unmatched);
  return verdictLine(verdict, totalsWithUnmatched(results, skipped, unmatched), painter, columns);
}

/** Formats the totals, followed by the arguments that match no scenario file. */
export function totalsWithUnmatched(
  results: readonly ScenarioResult[],
  skipped: number,
  unmatched: readonly string[] = [],
): string {
  const gaps = unmatched.map((argument) => `no scenario file in ${printable(argument)}`);
  return [totalsInWords(results, skipped), ...gaps].join('; ');
}
