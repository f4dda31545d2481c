import { NOT_SYNCED } from '../../core/protocol/picture-labels.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { drawnLogOf } from '../../report/narration/traced-disks.ts';
import { aligned, logsAsText } from '../../report/slides/log-text.ts';
import { hang, left, printable, widest, wrap } from '../../report/terminal/text.ts';
import type { PictureText } from './picture-text.ts';

const NARROWEST_TEXT = 20;
const SYMBOLS = {
  [NOT_SYNCED]: 'marks a write that is not synced to disk yet',
  '|': 'separates the sides of a partition',
};
const COLOUR_KEY = /^(green|red|colour):/;

/** Formats a titled list whose texts wrap beside their heads. An empty list has no lines. */
export function sectionLines(
  title: string,
  rows: readonly (readonly [head: string, text: string])[],
  columns: number,
): readonly string[] {
  if (rows.length === 0) return [];
  const width = widest(rows.map(([head]) => head));
  const room = Math.max(NARROWEST_TEXT, columns - width - 4);
  const lines = rows.flatMap(([head, text]) => hang(`  ${left(head, width)}  `, text === '' ? [''] : wrap(text, room)));
  return [title, ...lines.map((line) => line.trimEnd())];
}

/** Draws the servers and the table of a picture for a terminal. */
export function stateLines(title: string, { servers, table }: PictureText, columns: number): readonly string[] {
  const labels = servers.map(({ name, labels }) => [name, printable(labels.join(' · '))] as const);
  const lines = [...sectionLines(title, labels, columns), ...tableLines(table, columns)];
  return withLegend(lines);
}

/** Explains the symbols that occur in a section. */
export function withLegend(lines: readonly string[]): readonly string[] {
  const used = Object.entries(SYMBOLS).filter(([symbol]) => lines.some((line) => line.includes(symbol)));
  return [...lines, ...used.map(([symbol, meaning]) => `  ${symbol} ${meaning}`)];
}

function tableLines(table: PictureText['table'], columns: number): readonly string[] {
  if (table === undefined || table.rows.length === 0) return [];
  const cells = [table.columns, ...table.rows].map((row) => table.columns.map((_, at) => printable(row[at] ?? '')));
  // The mark of an unsynced write is explained only where it occurs, and this table has no colours.
  const keys = table.legend?.split(' · ').filter((key) => !key.startsWith(NOT_SYNCED) && !COLOUR_KEY.test(key)) ?? [];
  const legend = keys.length === 0 ? [] : wrap(printable(`In each cell: ${keys.join(' · ')}`), columns - 2);
  return ['', printable(table.title), ...[...aligned(cells, '  '), ...legend].map((line) => `  ${line}`)];
}

/** Draws the replicated logs, indented under their title like the other sections. */
export function logLines(
  scenario: Scenario,
  trace: readonly TraceRow[],
  untilUs: number,
  columns: number,
): readonly string[] {
  if (drawnLogOf(scenario) !== scenario.protocol.replicatedLog) return [];
  return logsAsText(trace, scenario, { untilUs }, columns - 2).map((line, at) => (at === 0 ? line : `  ${line}`));
}

/** Puts an empty line between the sections that have lines. */
export function separated(...sections: readonly (readonly string[])[]): readonly string[] {
  return sections.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])).slice(1);
}
