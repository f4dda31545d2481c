import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { comparedVerdict } from '../../core/verdicts/verdicts.ts';
import { labelOf } from '../label.ts';
import { mainColumnsOf } from '../main-figures.ts';
import type { Painter } from '../painter.ts';
import { tableLines } from './table.ts';
import { cut, left, printable, widest, wrap } from './text.ts';
import { badge, causeCell, seedsCell, totalsInWords, verdictLine } from './verdict.ts';

/** A column of figures moves to another table before the names of the scenarios become narrower than this. */
const NARROWEST_NAME = 24;
/** With more scenarios, further tables would make the report too long to read. */
const MOST_SCENARIOS_IN_PARTS = 12;
const GAP = 2;

interface Column {
  readonly name: string;
  /** The name, on one line or on two. */
  readonly head: readonly string[];
  readonly cell: (result: ScenarioResult) => string;
  readonly width: number;
}

/**
 * Formats one row per scenario, with its verdict and its main figures. Those that do not fit are in further tables, which
 * come first, so that the report ends with the verdicts.
 */
export function summaryTable(results: readonly ScenarioResult[], painter: Painter, columns: number): readonly string[] {
  const badges = results.map(({ verdict }) => badge(verdict, painter));
  const badgeWidth = widest(badges) + GAP;
  const room = columns - Math.min(widestNameOf(results), NARROWEST_NAME);
  const all = columnsOf(results).filter(({ width }) => width <= room - badgeWidth);
  const [first = []] = partsOf(all, room - badgeWidth);
  const rest = all.slice(first.length);
  const lines = partLines(results, first, painter, columns - badgeWidth);
  const starts = [...Array<string>(lines.length - results.length).fill(''), ...badges];
  const verdicts = lines.map((line, row) => left(starts[row]!, badgeWidth) + line);
  if (results.length > MOST_SCENARIOS_IN_PARTS && rest.length > 0) {
    const note = `Add --reporter markdown for the columns that do not fit: ${rest.map(({ name }) => name).join(', ')}.`;
    return [...wrap(note, columns).map(painter.dim), '', ...verdicts];
  }
  const further = partsOf(rest, room).flatMap((part) => {
    const measured = results.filter((result) => part.some(({ cell }) => cell(result) !== ''));
    return [...partLines(measured, part, painter, columns), ''];
  });
  return [...further, ...verdicts];
}

function columnsOf(results: readonly ScenarioResult[]): readonly Column[] {
  return [{ name: 'seeds', cell: seedsCell }, { name: 'cause', cell: causeCell }, ...mainColumnsOf(results)]
    .filter(({ cell }) => results.some((result) => cell(result) !== ''))
    .map(({ name, cell }) => {
      const head = headOf(name);
      return { name, head, cell, width: widest([...head, ...results.map(cell)]) + GAP };
    });
}

function widestNameOf(results: readonly ScenarioResult[]): number {
  return widest(['scenario', ...results.map(({ scenario }) => labelOf(scenario))]);
}

function partLines(results: readonly ScenarioResult[], part: readonly Column[], painter: Painter, width: number) {
  const nameWidth = Math.min(widestNameOf(results), width - totalWidthOf(part));
  const heads = [
    ['', ...part.map(({ head }) => head.at(-2) ?? '')],
    [left('scenario', nameWidth), ...part.map(({ head }) => head.at(-1)!)],
  ].filter((cells) => cells.some((cell) => cell !== ''));
  const rows = results.map((result) => [
    cut(labelOf(result.scenario), nameWidth),
    ...part.map(({ cell }) => cell(result)),
  ]);
  const lines = tableLines([...heads, ...rows], { gap: GAP, align: ['left', ...part.map(() => 'right' as const)] });
  return lines.map((line, row) => (row < heads.length ? painter.dim(line) : line));
}

/** Breaks a name after the hyphen or the dot that makes its column narrowest. */
function headOf(name: string): readonly string[] {
  const breaks = [...name.matchAll(/[-.]/g)].map(({ index }) => [name.slice(0, index + 1), name.slice(index + 1)]);
  return breaks.reduce((best, each) => (widest(each) < widest(best) ? each : best), [name]);
}

function partsOf(all: readonly Column[], room: number): readonly (readonly Column[])[] {
  const parts: Column[][] = [];
  for (const column of all) {
    const last = parts.at(-1);
    if (last !== undefined && totalWidthOf([...last, column]) <= room) last.push(column);
    else parts.push([column]);
  }
  return parts;
}

function totalWidthOf(part: readonly Column[]): number {
  return part.reduce((sum, { width }) => sum + width, 0);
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
