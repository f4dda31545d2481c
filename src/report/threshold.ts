import type { ScenarioResult, Verdict } from '../runner/result.js';
import type { Threshold } from '../runner/threshold/threshold.js';
import type { Painter } from './painter.js';
import { figure, never } from './quantities.js';
import { tableLines } from './terminal/table.js';
import { printable, wrap } from './terminal/text.js';
import { glyphOf } from './terminal/verdict.js';

const BAR_WIDTH = 16;
/** Beside an infinite figure, which has a full bar, the largest finite one has a bar of this length. */
const BESIDE_INFINITE = 0.5;

/** The result of `find`, as the terminal and the HTML report show it. */
export interface ThresholdPlot {
  readonly answer: string;
  readonly reason: string;
  readonly headings: readonly [setting: string, figure: string];
  readonly rows: readonly {
    readonly value: string;
    readonly verdict: Verdict;
    readonly figure: string;
    /** The length of the bar, from 0 to 1. */
    readonly length: number;
    readonly remark: string;
  }[];
}

export function thresholdPlot(threshold: Threshold): ThresholdPlot {
  const { goal, path, firstPassing, plotted, tried } = threshold;
  const most = Math.max(...tried.map((each) => each.figure ?? 0));
  const longest = tried.some(({ isCensored }) => isCensored) ? BESIDE_INFINITE : 1;
  const lengthOf = (measured: number) => (measured > 0 ? (longest * measured) / most : 0);
  return {
    answer: `${goal} ${path} that passes: ${firstPassing ?? 'none found'}`,
    reason: reasonFor(threshold),
    headings: [path, plotted.name],
    rows: tried.map(({ value, verdict, cause, figure: measured, isCensored }) => {
      const otherCause = cause === plotted.name ? '' : (cause ?? '');
      return {
        value,
        verdict,
        figure: isCensored ? never : figure(measured, plotted.unit),
        length: isCensored ? 1 : lengthOf(measured ?? 0),
        remark: value === firstPassing ? '← answer' : otherCause,
      };
    }),
  };
}

function reasonFor({ firstPassing, lastFailing, decidedBy, path, tried }: Threshold): string {
  if (firstPassing === null) return decidedBy === null ? '' : `The deciding expectation is ${decidedBy}.`;
  if (lastFailing === null) return 'This is the end of the range, so the threshold may lie beyond it.';
  if (tried.some(({ value, verdict }) => value === lastFailing && verdict === 'fail'))
    return `${lastFailing} fails ${decidedBy}.`;
  return `${lastFailing} is inconclusive (${decidedBy}). To see why, pass --set ${path}=${lastFailing}.`;
}

export function thresholdLines({ threshold }: ScenarioResult, painter: Painter, columns: number): readonly string[] {
  if (threshold === undefined) return [];
  const { answer, reason, headings, rows } = thresholdPlot(threshold);
  const head = ['', ...headings.map((each) => painter.dim(printable(each))), '', ''];
  const body = rows.map((row) => [
    `  ${glyphOf(row.verdict, painter)}`,
    printable(row.value),
    row.figure,
    '█'.repeat(Math.ceil(row.length * BAR_WIDTH)),
    painter.dim(printable(row.remark)),
  ]);
  return [
    ...wrap(printable(answer), columns).map(painter.bold),
    ...wrap(printable(reason), columns),
    ...tableLines([head, ...body], { gap: 2, align: ['left', 'right', 'right'] }),
  ];
}
