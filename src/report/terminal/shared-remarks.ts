// Prints the remarks on the scenarios that appear only in a table, each once for its file.

import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { labelOf } from '../label.ts';
import type { Painter } from '../painter.ts';
import { thresholdLines } from '../threshold.ts';
import { notesLast, warningLines } from './remarks.ts';
import { hang, printable, wrap } from './text.ts';

interface Remark {
  readonly result: ScenarioResult;
  readonly lines: readonly string[];
  /** Remarks with the same key are printed once. */
  readonly key: string;
}

/**
 * @param variants the scenarios of one file that have no report of their own
 * @param all every scenario in the report
 */
export function remarkBlocks(
  variants: readonly ScenarioResult[],
  all: readonly ScenarioResult[],
  painter: Painter,
  columns: number,
): readonly (readonly string[])[] {
  const inFile = all.filter(({ scenario }) => scenario.file === variants[0]!.scenario.file);
  const remarks = variants.flatMap((result) => remarksOf(result, painter, columns));
  const distinct = [...Map.groupBy(remarks, ({ key }) => key).values()].map((alike) => {
    const { lines } = alike[0]!;
    const same = alike.filter((each) => each.lines.join() === lines.join());
    const labels = labelsOf(same, inFile);
    const similar = alike.filter((each) => !same.includes(each));
    if (similar.length === 0) return { labels, lines };
    const others = `Likewise, with other figures: ${labelsOf(similar, inFile).join(', ')}`;
    return { labels, lines: [...lines, ...hang('  ', wrap(others, columns - 2))] };
  });
  const blocks = Map.groupBy(distinct, ({ labels }) => labels.join('\n'));
  return [...blocks.values()].map((block) => [
    ...block[0]!.labels.map(painter.bold),
    ...block.flatMap(({ lines }) => lines),
  ]);
}

function remarksOf(result: ScenarioResult, painter: Painter, columns: number): readonly Remark[] {
  const notes = notesLast(result.diagnostics).map((diagnostic) => {
    const lines = warningLines({ ...result, diagnostics: [diagnostic] }, painter, columns);
    // Such a note decides no verdict, and one variant's figures illustrate it well enough.
    const topic = diagnostic.kind === 'figure-misleads' ? diagnostic.topic : undefined;
    return { result, lines, key: topic ?? lines.join() };
  });
  const threshold = thresholdLines(result, painter, columns);
  return [...notes, { result, lines: threshold, key: threshold.join() }].filter(({ lines }) => lines.length > 0);
}

function labelsOf(remarks: readonly Remark[], inFile: readonly ScenarioResult[]): readonly string[] {
  const labels = [...new Set(remarks.map(({ result }) => labelOf(result.scenario)))];
  const { name } = remarks[0]!.result.scenario;
  const isOfAll = labels.length > 1 && labels.length === inFile.length;
  return isOfAll && inFile.every(({ scenario }) => scenario.name === name)
    ? [`${printable(name)}, all variants`]
    : labels;
}
