import type { Answer } from '../../core/scenario/sections/examples/answer.ts';
import type { Painter } from '../painter.ts';
import { aligned } from '../slides/log-text.ts';
import { flow, hang, printable, wrap } from './text.ts';

const LABEL_WIDTH = 10;
/** Separates the items of a list, such as the steps of a schedule. */
export const SEPARATOR = ' · ';

/** Lays out the state that a question is about, followed by the answer, its reason and its assumptions. */
export function answerBlocks(
  { state, answer, reason, assumptions }: Answer,
  painter: Painter,
  columns: number,
): readonly (readonly string[])[] {
  const width = columns - LABEL_WIDTH;
  const paragraph = (text: string) => {
    const lines = flow(printable(text).split(SEPARATOR), SEPARATOR, width - 2).flatMap((line) => wrap(line, width - 2));
    return lines.map((line, index) => (index === 0 ? line : `  ${line}`));
  };
  const row = (label: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : hang(painter.dim(label.padEnd(LABEL_WIDTH)), lines);
  const hasState = state.some((cells) => cells.slice(1).some((cell) => cell !== ''));
  const cells = state.map((each) => each.map((cell) => printable(cell)));
  return [
    hasState ? aligned(cells, '  ').filter((line) => line !== '') : [],
    [
      ...row('answer', wrap(printable(answer), width).map(painter.bold)),
      ...row('reason', reason.flatMap(paragraph)),
      ...row('assumed', assumptions.flatMap(paragraph)),
    ],
  ];
}
