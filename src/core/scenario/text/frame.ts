import { printable, visible, widthOf } from '../../base/text/display.ts';
import type { Problem } from './problem.ts';

/** Functions that colour a string. Chalk implements this interface. */
export interface Painter {
  bold(text: string): string;
  dim(text: string): string;
  red(text: string): string;
  yellow(text: string): string;
}

/** The maximum number of characters that a code frame shows from a line. */
const FRAME_WIDTH = 100;

/**
 * Formats a problem with its position, message, expected value, suggestion and source line.
 *     raft.yaml:8:12  unknown fault 'crahs'. Did you mean 'crash'?
 *       8 |   - { at: 2s, crahs: leader, for: 4s }
 *         |               ^^^^^
 * @param text the contents of the scenario file. The file is ignored if the problem is in a command-line flag.
 */
export function formatProblem(problem: Problem, text: string, { colour }: { colour?: Painter } = {}): string {
  const paint = colour ?? PLAIN;
  const tint = problem.severity === 'error' ? paint.red : paint.yellow;
  const place = problem.flag ?? `${problem.file}:${problem.line}:${problem.column}`;
  const kind = problem.severity === 'error' ? '' : problem.isNote ? 'note: ' : 'warning: ';
  const heading = [
    `${paint.bold(printable(place))}  ${tint(kind + printable(sentences(problem)))}`,
    ...(problem.lines ?? []).map((each) => `  ${visible(each.replaceAll('\t', '  '))}`),
  ].join('\n');
  if (problem.flag !== null) return heading;
  const { line, pointer } = excerpt(lineOf(problem.base?.text ?? text, problem.line), problem);
  const number = `${problem.line}`;
  const margin = ' '.repeat(number.length);
  return [
    heading,
    `  ${paint.dim(`${number} |`)} ${line}`.trimEnd(),
    `  ${paint.dim(`${margin} |`)} ${tint(pointer)}`,
  ].join('\n');
}

const PLAIN: Painter = { bold: same, dim: same, red: same, yellow: same };

function same(text: string): string {
  return text;
}

/** Joins the message, expected value and suggestion into one line. */
export function sentences({ message, expected, suggestion }: Problem): string {
  if (expected === null && suggestion === null) return message;
  const wanted = expected === null ? [] : [`Expected ${expected}.`];
  return [`${message}.`, ...wanted, ...(suggestion === null ? [] : [suggestion])].join(' ');
}

/** Returns the line with this 1-based number. */
function lineOf(text: string, line: number): string {
  let start = 0;
  for (let skipped = 1; skipped < line; skipped++) start = text.indexOf('\n', start) + 1;
  const end = text.indexOf('\n', start);
  return text.slice(start, end < 0 ? text.length : end).replace(/\r$/, '');
}

/** Returns the part of a long line that surrounds the problem, and a row of carets to underline it. */
function excerpt(line: string, { column, length }: Problem): { line: string; pointer: string } {
  const first = column - 1;
  const start = line.length <= FRAME_WIDTH || first < FRAME_WIDTH / 2 ? 0 : first - Math.floor(FRAME_WIDTH / 2);
  const end = start + FRAME_WIDTH;
  const lead = start > 0 ? '...' : '';
  const tail = line.length > end ? '...' : '';
  // Align the carets with the displayed text, which may be wider than the source.
  const part = (from: number, to: number) => visible(line.slice(from, to).replaceAll('\t', ' '));
  return {
    line: `${lead}${part(start, end)}${tail}`,
    pointer:
      ' '.repeat(lead.length + widthOf(part(start, first))) +
      '^'.repeat(Math.max(1, widthOf(part(first, Math.min(first + length, end))))),
  };
}
