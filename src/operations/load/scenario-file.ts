import { statSync } from 'node:fs';
import { UsageError } from '../../core/options/usage-error.ts';
import { LARGEST_FILE, tooLarge } from '../../core/scenario/text/yaml-limits.ts';
import { locateScenario } from '../../io/bundled-paths.ts';
import { isFile } from '../../io/files.ts';
import { readText } from '../../io/text-file.ts';

/** The limit counts characters, and no encoding needs more bytes than this for one. */
const MOST_BYTES_PER_CHARACTER = 3;

/**
 * Reads a scenario file, or the bundled scenario of that name.
 *
 * @throws UsageError if the file is missing, is not text, or is so large that reading it could exhaust the memory
 */
export function readScenarioText(file: string, hintIfMissing?: string): string {
  const path = locateScenario(file);
  const size = isFile(path) ? statSync(path).size : 0;
  if (size > MOST_BYTES_PER_CHARACTER * LARGEST_FILE) throw new UsageError(`${file}: ${tooLarge(size)}.`);
  return readText(path, hintIfMissing);
}
