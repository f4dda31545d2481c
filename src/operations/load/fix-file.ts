import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { UsageError } from '../../core/options/usage-error.ts';
import { edited } from '../../core/scenario/fixes/apply.ts';
import type { Edit } from '../../core/scenario/fixes/fix.ts';
import { reasonOf, writeFileAtomically } from '../../io/sink.ts';
import { OutputError } from '../../io/write-all.ts';
import { plainPainter } from '../../report/painter.ts';
import type { ScenarioSource } from '../jobs/subject.ts';
import { parseChanges } from './changes.ts';
import { loadSource } from './load.ts';

/** The most corrections that are made to one file. */
const MOST_FIXES = 200;

/**
 * Applies the corrections that keep the meaning of a file, and saves it. They are made one at a time, because each can
 * move or reveal other errors. Extended files and bundled scenarios are never changed.
 * @throws UsageError if the file cannot be written
 */
export async function fixFile(
  source: ScenarioSource,
  onNote?: (text: string) => void,
): Promise<{ readonly fixed: ScenarioSource; readonly changes: readonly string[] }> {
  const { file } = source;
  const unchanged = { fixed: source, changes: [] };
  if (!existsSync(file)) return unchanged;
  const content = readFileSync(file, 'utf8');
  const original = content.replace(/^\u{FEFF}/u, '');
  if (source.text !== original) {
    if ((await nextEdits(source)) !== undefined)
      onNote?.(`note: ${file} was not changed. To use --fix, save it as UTF-8 with LF or CRLF line endings.`);
    return unchanged;
  }
  let text = original;
  for (let count = 0; count < MOST_FIXES; count++) {
    const edits = await nextEdits({ ...source, text });
    const next = edits === undefined ? null : edited(text, edits);
    if (next === null) break;
    text = next;
  }
  if (text === original) return unchanged;
  await replace(file, content === original ? text : `\u{FEFF}${text}`);
  return { fixed: { ...source, text }, changes: changedLines(original, text) };
}

/** The file is loaded without overrides, because `--set` can make a field invalid that is right as it is written. */
async function nextEdits(source: ScenarioSource): Promise<readonly Edit[] | undefined> {
  const { details } = await loadSource(source, parseChanges({}), plainPainter);
  return details.find((problem) => problem.edits !== undefined)?.edits;
}

async function replace(file: string, text: string): Promise<void> {
  try {
    // Renaming would replace even a read-only file.
    accessSync(file, constants.W_OK);
    await writeFileAtomically(file, [text]);
  } catch (error) {
    const { message } = error instanceof OutputError ? error : new OutputError(file, reasonOf(error, file));
    throw new UsageError(message);
  }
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
