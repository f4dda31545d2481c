import { realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { UsageError } from '../../core/options/usage-error.ts';
import type { Override } from '../../core/scenario/load.ts';
import { type BaseFile, topLevelField } from '../../core/scenario/text/scenario-text.ts';
import { bundledFile, locateScenario } from '../../io/bundled-paths.ts';
import { forwardSlashes } from '../../io/files.ts';
import type { ScenarioSource } from '../jobs/subject.ts';
import { readConfigFiles } from './config-files.ts';
import { readScenarioText } from './scenario-file.ts';

const MAX_DEPTH = 20;

/**
 * Reads the files that a scenario extends or names in `config`. A source that already includes its files is returned
 * unchanged.
 *
 * @throws UsageError if a file is missing or the files form a cycle
 */
export function withReferencedFiles(source: ScenarioSource, overrides: readonly Override[] = []): ScenarioSource {
  if (source.files !== undefined) return source;
  const bases = readBases(source);
  const configs = readConfigFiles(source, bases, overrides);
  return bases.length + configs.length === 0 ? source : { ...source, files: { bases, configs } };
}

function readBases(source: ScenarioSource): readonly BaseFile[] {
  const chain = [source.file];
  const bases: BaseFile[] = [];
  for (let named = topLevelField(source.text, 'extends'); named !== null;) {
    const from = chain.at(-1)!;
    const place = `${from}:${named.line}`;
    const file = baseFile(from, named.text);
    const isCycle = identityOf(file) !== null && chain.some((other) => identityOf(other) === identityOf(file));
    chain.push(file);
    if (isCycle)
      throw new UsageError(`${place}: 'extends' forms a cycle: ${chain.join(' → ')}.`, "Remove one 'extends'.");
    if (chain.length > MAX_DEPTH + 1)
      throw new UsageError(`${place}: 'extends' is nested more than ${MAX_DEPTH} deep.`);
    const text = readBase(file, place);
    bases.push({ path: forwardSlashes(relative(dirname(source.file), file)), text });
    named = topLevelField(text, 'extends');
  }
  return bases;
}

/** A file next to the scenario takes precedence over a bundled scenario. */
function baseFile(from: string, named: string): string {
  const path = named.replaceAll('\\', '/');
  const beside = isAbsolute(path) ? path : forwardSlashes(join(dirname(from), path));
  return identityOf(beside) === null ? (bundledFile(path) ?? beside) : beside;
}

/** Returns the canonical path of a scenario file, or null if the file does not exist. */
function identityOf(file: string): string | null {
  try {
    return realpathSync(locateScenario(file));
  } catch {
    return null;
  }
}

function readBase(file: string, place: string): string {
  try {
    return readScenarioText(file, 'A path in `extends` is relative to the file in which it is written.');
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${place}: cannot extend this file. ${error.message}`, error.hint);
  }
}

/** The absolute paths of the files that a source extends. */
export function baseFilesOf({ file, files }: ScenarioSource): readonly string[] {
  return (files?.bases ?? []).map(({ path }) => resolve(dirname(file), path));
}

/** The absolute paths of the configuration files that a source, its bases and its flags name. */
export function configPathsOf({ file, files }: ScenarioSource): readonly string[] {
  return (files?.configs ?? []).map(({ path }) => resolve(dirname(file), path));
}
