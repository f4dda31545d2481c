import { realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { bundledFile, locateScenario } from '../../environment/bundled-paths.js';
import { forwardSlashes } from '../../environment/files.js';
import { readText } from '../../environment/text-file.js';
import type { ScenarioSource } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import type { Override } from '../../scenario/load.js';
import { configFilesOf } from '../../scenario/text/config-files.js';
import { basesOf, partsOf, topLevelField, withBase } from '../../scenario/text/extends.js';
import { withConfigFiles } from './config-files.js';

const MAX_DEPTH = 20;

/**
 * Reads the files that a scenario extends or names in `config`, and appends them to its text. A source that already includes those files is
 * returned unchanged.
 *
 * @throws UsageError if a file is missing or the files form a cycle
 */
export function withBases(source: ScenarioSource, overrides: readonly Override[] = []): ScenarioSource {
  if (basesOf(source.text).length > 0) return source;
  const chain = [source.file];
  const texts = [source.text];
  for (let named = topLevelField(source.text, 'extends'); named !== null; ) {
    const from = chain.at(-1)!;
    const place = `${from}:${named.line}`;
    const file = baseFile(from, named.text);
    const isCycle = identityOf(file) !== null && chain.some((other) => identityOf(other) === identityOf(file));
    chain.push(file);
    if (isCycle)
      throw new UsageError(`${place}: 'extends' forms a cycle: ${chain.join(' → ')}.`, "Remove one 'extends'.");
    if (chain.length > MAX_DEPTH + 1)
      throw new UsageError(`${place}: 'extends' is nested more than ${MAX_DEPTH} deep.`);
    texts.push(readBase(file, place));
    named = topLevelField(texts.at(-1)!, 'extends');
  }
  const text = texts
    .map((own, index) => withConfigFiles(chain[index]!, own, texts.slice(index + 1), overrides))
    .reduce((all, base, index) => withBase(all, forwardSlashes(relative(dirname(source.file), chain[index]!)), base));
  return text === source.text ? source : { file: source.file, text };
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
    return readText(locateScenario(file), 'A path in `extends` is relative to the file in which it is written.');
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${place}: cannot extend this file. ${error.message}`, error.hint);
  }
}

/** The absolute paths of the files that a source extends. */
export function baseFilesOf({ file, text }: ScenarioSource): readonly string[] {
  return basesOf(text).map((path) => resolve(dirname(file), path));
}

/** The absolute paths of the configuration files that a source and its bases name. */
export function configPathsOf({ file, text }: ScenarioSource): readonly string[] {
  return partsOf(text).flatMap(({ path, text: own }) =>
    configFilesOf(own).map((config) => resolve(dirname(file), dirname(path), config.path)),
  );
}
