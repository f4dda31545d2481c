import { dirname, isAbsolute, join } from 'node:path';
import { programDirectoryOf } from '../../programs/index.ts';
import type { Changes, ScenarioSource } from '../jobs/subject.ts';

/** Returns the directory in which the paths of a scenario's `protocol` start. */
export function programHomeOf(source: ScenarioSource, { overrides }: Pick<Changes, 'overrides'>): string {
  const directory = programDirectoryOf(source, overrides);
  return isAbsolute(directory) ? directory : join(dirname(source.file), directory);
}
