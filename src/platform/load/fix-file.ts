import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Changes, ScenarioSource } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import { plainPainter } from '../../report/painter.js';
import { edited } from '../../scenario/fixes/apply.js';
import { loadSource } from './load.js';

/** The most corrections that are made to one file. */
const MOST_FIXES = 200;

/**
 * Applies unambiguous corrections one at a time, because each can move or reveal other errors, and saves the file.
 * Extended files and bundled scenarios are never changed.
 * @throws UsageError if the file cannot be written
 */
export async function fixFile(
  source: ScenarioSource,
  changes: Changes,
): Promise<{ readonly fixed: ScenarioSource; readonly changes: readonly string[] }> {
  const { file } = source;
  const content = existsSync(file) ? readFileSync(file, 'utf8') : null;
  const original = content?.replace(/^\u{FEFF}/u, '');
  if (original === undefined || !source.text.startsWith(original)) return { fixed: source, changes: [] };
  // The loader appends the files that a scenario refers to.
  const bases = source.text.slice(original.length);
  let text = original;
  for (let count = 0; count < MOST_FIXES; count++) {
    const { details } = await loadSource({ ...source, text: text + bases }, changes, plainPainter);
    const edits = details.find((problem) => problem.edits !== undefined)?.edits;
    const next = edits === undefined ? null : edited(text, edits);
    if (next === null) break;
    text = next;
  }
  try {
    if (text !== original) writeFileSync(file, content === original ? text : `\u{FEFF}${text}`);
  } catch (error) {
    throw new UsageError(`Cannot write ${file}: ${(error as Error).message}`);
  }
  return { fixed: { ...source, text: text + bases }, changes: changedLines(original, text) };
}

/** Lists the lines that only one of the texts has. Corrections do not reorder lines, so one pass is enough. */
function changedLines(before: string, after: string): readonly string[] {
  const [old, now] = [before.split(/\r?\n/), after.split(/\r?\n/)];
  const lines: string[] = [];
  while (old.length > 0 || now.length > 0) {
    if (old[0] === now[0]) {
      old.shift();
      now.shift();
    } else if (old.length > 0 && !now.includes(old[0]!)) lines.push(`- ${old.shift()}`);
    else lines.push(`+ ${now.shift()}`);
  }
  return lines;
}
