import { dirname, isAbsolute, join } from 'node:path';
import type { Changes, ScenarioSource } from '../../jobs/subject.js';
import { programDirectoryOf } from '../../programs/scenario/named-programs.js';

/** Returns the directory in which the paths of a scenario's `protocol` start. */
export function programHomeOf({ file, text }: ScenarioSource, { overrides }: Pick<Changes, 'overrides'>): string {
  const directory = programDirectoryOf(text, overrides);
  return isAbsolute(directory) ? directory : join(dirname(file), directory);
}
