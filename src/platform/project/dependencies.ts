import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { locateScenario } from '../../environment/bundled-paths.js';
import { findFiles, isFile } from '../../environment/files.js';
import { localModules } from '../../environment/imports.js';
import type { Changes, ScenarioSource } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import { asyncProgramsOf } from '../../programs/scenario/named-programs.js';
import { programWords } from '../../programs/scenario/program-words.js';
import { goSourcesOf } from '../../programs/wasm/node/go-sources.js';
import { customProtocolPath } from '../../scenario/load.js';
import { baseFilesOf, configPathsOf } from '../load/bases.js';
import { readSources } from '../load/load.js';
import { programHomeOf } from '../load/program-home.js';

/** A scenario file and everything that its runs depend on. */
export interface Dependencies {
  /** The path of the scenario, in the form that `run` accepts. */
  readonly file: string;
  /** Absolute paths, including the scenario file. */
  readonly files: readonly string[];
  /** Why the file or one that it extends cannot be read. `files` is then incomplete. */
  readonly error: string | null;
}

/** Expands paths and patterns to scenario files. Arguments that match nothing are ignored. */
export function scenarioFiles(paths: readonly string[]): readonly string[] {
  try {
    return findFiles(paths).files;
  } catch (error) {
    if (error instanceof UsageError || (error as Error).name === 'NothingSelected') return [];
    throw error;
  }
}

/** Finds extended files, protocol files with their imports, and the files in a program's command. Runs no user code. */
export function dependenciesOf(
  files: readonly string[],
  overrides: Changes['overrides'] = [],
): Promise<readonly Dependencies[]> {
  return Promise.all(
    readSources(files).map(async ({ file, source }) => {
      const own = resolve(locateScenario(file));
      if (source instanceof UsageError) return { file, files: [own], error: source.message };
      return {
        file,
        files: [own, ...baseFilesOf(source), ...configPathsOf(source), ...(await codeOf(source, overrides))],
        error: null,
      };
    }),
  );
}

async function codeOf({ file, text }: ScenarioSource, overrides: Changes['overrides']): Promise<readonly string[]> {
  const home = programHomeOf({ file, text }, { overrides });
  const beside = (path: string) => resolve(home, path);
  const protocol = customProtocolPath(text, overrides);
  if (protocol !== null) return modulesOf([beside(protocol), ...programsNamedIn(beside(protocol))]);
  const named = asyncProgramsOf(text, overrides);
  if (named !== null) {
    const { main, replace } = named;
    const paths = [...(typeof main === 'string' ? [main] : Object.values(main)), ...Object.values(replace)];
    return modulesOf(paths.filter((path) => typeof path === 'string').map(beside));
  }
  const words = programWords(text, overrides).map(beside);
  // Include go.mod, because it gives the version of any package that the command names by its import path.
  const programs = [
    ...[...words, ...(words.length > 0 ? [beside('go.mod')] : [])].filter(isFile),
    ...words.flatMap(goSourcesOf),
  ];
  const modules = await Promise.all(programs.filter((path) => /\.[cm]?[jt]s$/.test(path)).map(localModules));
  return [...new Set([...programs, ...modules.flat()])];
}

async function modulesOf(entries: readonly string[]): Promise<readonly string[]> {
  return [...new Set((await Promise.all(entries.map(localModules))).flat())];
}

/**
 * Returns the scripts that a definition of async programs may refer to. The definition must not be executed here, so
 * every quoted script name is included.
 */
function programsNamedIn(definition: string): readonly string[] {
  const text = isFile(definition) ? readFileSync(definition, 'utf8') : '';
  const paths = text.includes('defineAsync') ? (text.match(/(?<=['"`])[^'"`\n]+\.[cm]?[jt]s(?=['"`])/g) ?? []) : [];
  return paths.map((path) => resolve(dirname(definition), path)).filter(isFile);
}
