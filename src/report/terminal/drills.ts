import { type DrillReport, type DrillTable, drillReportOf } from '../drills/table.ts';
import type { Painter } from '../painter.ts';
import type { Family } from '../variants/comparison.ts';
import { tableLines } from './table.ts';
import { wrap } from './text.ts';
import { glyphOf, painted } from './verdict.ts';

const gap = 2;
const REASON_INDENT = '    ';

/** Formats the drills of a file, with one row for each. */
export function drillLines(family: Family, painter: Painter, columns: number): readonly string[] {
  const report = drillReportOf(family);
  const { tables, notes, conclusion } = report;
  return [
    ...tables.flatMap((table) => ['', ...linesOf(table, report, painter, columns)]),
    ...(notes.length === 0 ? [] : ['']),
    ...notes.flatMap((note) => wrap(note, columns).map(painter.dim)),
    ...(conclusion === null ? [] : ['', ...wrap(conclusion, columns).map(painter.bold)]),
  ];
}

/** The outcomes head their rows, and a reason follows its row, because neither would fit into a column. */
function linesOf(table: DrillTable, report: DrillReport, painter: Painter, columns: number): readonly string[] {
  const { title, rows, weakPoints } = table;
  const heads = report.columns.map(({ title, statistic }) => [...inTwoLines(title), painter.dim(statistic)]);
  const head = [0, 1, 2]
    .map((line) => ['', ...heads.map((lines) => lines[line]!)])
    .filter((cells) => cells.some(Boolean));
  const body = rows.map(({ verdict, name, cells }) => [
    `${glyphOf(verdict, painter)} ${name}`,
    ...cells.map((cell) => painted(cell, painter)),
  ]);
  const lines = tableLines([...head, ...body], { gap, align: ['left', ...report.columns.map(() => 'right' as const)] });
  const reasonLines = (why: string) =>
    wrap(why, columns - REASON_INDENT.length).map((line) => painter.dim(REASON_INDENT + line));
  return [
    ...(title === null ? [] : wrap(title, columns).map(painter.bold)),
    ...lines.slice(0, head.length),
    ...rows.flatMap(({ outcome, why }, index) => [
      ...(outcome === rows[index - 1]?.outcome ? [] : [painter.bold(outcome)]),
      lines[head.length + index]!,
      ...(why === null ? [] : reasonLines(why)),
    ]),
    ...(weakPoints === null ? [] : ['', ...wrap(weakPoints, columns).map(painter.bold)]),
  ];
}

/** A title breaks at its dot or its last hyphen, because it is wider than its figures. */
function inTwoLines(title: string): readonly string[] {
  const at = (title.includes('.') ? title.indexOf('.') : title.lastIndexOf('-')) + 1;
  return [title.slice(0, at), title.slice(at)];
}
