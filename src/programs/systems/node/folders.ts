/** Finds and reads the folders of systems. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { sentences } from '../../../core/scenario/text/frame.ts';
import { Problems } from '../../../core/scenario/text/problem.ts';
import { sourceOf } from '../../../core/scenario/text/tree.ts';
import { parseYaml } from '../../../core/scenario/text/yaml.ts';
import { packageRoot } from '../../../io/package-root.ts';
import { readText } from '../../../io/text-file.ts';
import { readSystem, type SystemDefinition } from '../definition.ts';

export const SYSTEM_FILE = 'system.yaml';

export function bundledFolder(name = ''): string {
  return join(packageRoot(), 'systems', name);
}

export function bundledSystems(): readonly string[] {
  const names = existsSync(bundledFolder()) ? readdirSync(bundledFolder()) : [];
  return names.filter((name) => existsSync(join(bundledFolder(name), SYSTEM_FILE))).sort();
}

/**
 * @param shown the folder as messages name it
 * @throws UsageError if the file is missing or invalid
 */
export function readSystemFolder(folder: string, shown: string): SystemDefinition {
  const file = join(folder, SYSTEM_FILE);
  if (!existsSync(file))
    throw new UsageError(`there is no ${SYSTEM_FILE} in ${shown}`, 'The path is relative to the scenario.');
  const problems = new Problems();
  const tree = parseYaml(sourceOf(`${shown.replace(/\/$/, '')}/${SYSTEM_FILE}`, readText(file), null), problems);
  const definition = tree && readSystem(tree, problems);
  if (definition !== null) return definition;
  const errors = problems.errors.map((each) => `${each.file}:${each.line}:${each.column}: ${sentences(each)}`);
  throw new UsageError(errors.join(' '));
}
