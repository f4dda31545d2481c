import { statSync } from 'node:fs';
import { locateScenario } from '../../environment/bundled-paths.js';
import { isFile } from '../../environment/files.js';
import { readText } from '../../environment/text-file.js';
import { UsageError } from '../../options/usage-error.js';
import { LARGEST_FILE, tooLarge } from '../../scenario/text/yaml-limits.js';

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
