import { relative } from 'node:path';
import { forwardSlashes } from '../../../io/files.ts';
import { hang, plural, printable, wrap } from '../../../report/terminal/text.ts';
import { type FileCoverage, lineCounts } from './counts.ts';

/** Lists the functions and lines of a file that never ran. */
export function coverageLines(coverage: FileCoverage, columns: number): readonly string[] {
  const lines = lineCounts(coverage);
  const executed = lines.filter(([, count]) => count > 0).length;
  const uncalled = coverage.functions.filter(({ count }) => count === 0);
  const row = (label: string, items: readonly string[]) =>
    items.length === 0 ? [] : hang(label, wrap(printable(items.join(', ')), columns - label.length));
  return [
    `${pathOf(coverage)}  ${executed} of ${plural(lines.length, 'line')} executed`,
    ...row(
      '  functions not called  ',
      uncalled.map(({ name = '(anonymous)', line }) => `${name}:${line}`),
    ),
    ...row('  lines not executed    ', missedRanges(lines)),
  ];
}

/** Joins missed lines that have no executed line between them. */
function missedRanges(lines: ReturnType<typeof lineCounts>): readonly string[] {
  const ranges: { readonly first: number; last: number }[] = [];
  for (const [index, [line, count]] of lines.entries()) {
    if (count > 0) continue;
    if (lines[index - 1]?.[1] === 0) ranges.at(-1)!.last = line;
    else ranges.push({ first: line, last: line });
  }
  return ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`));
}

/** Formats one record of an lcov tracefile. */
export function lcovRecord(coverage: FileCoverage): string {
  const lines = linesWithFunctions(coverage);
  // lcov identifies a function by its name, and two classes may have methods with the same name.
  const functions = coverage.functions.map(({ name = 'anonymous', line, column, count }) => {
    return { id: `${name}:${line}:${column + 1}`, line, count };
  });
  return [
    `SF:${pathOf(coverage)}`,
    ...functions.map(({ id, line }) => `FN:${line},${id}`),
    ...functions.map(({ id, count }) => `FNDA:${count},${id}`),
    `FNF:${functions.length}`,
    `FNH:${functions.filter(({ count }) => count > 0).length}`,
    ...lines.map(([line, count]) => `DA:${line},${count}`),
    `LF:${lines.length}`,
    `LH:${lines.filter(([, count]) => count > 0).length}`,
    'end_of_record\n',
  ].join('\n');
}

/** genhtml rejects a function whose first line has no count. */
function linesWithFunctions(coverage: FileCoverage): ReturnType<typeof lineCounts> {
  const declarations = lineCounts({ ...coverage, statements: coverage.functions });
  return [...new Map([...declarations, ...lineCounts(coverage)])].sort(([a], [b]) => a - b);
}

function pathOf({ file }: FileCoverage): string {
  return printable(forwardSlashes(relative(process.cwd(), file)));
}
