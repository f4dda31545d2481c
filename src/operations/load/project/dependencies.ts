import { resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { locateScenario } from '../../../io/bundled-paths.ts';
import { findFiles } from '../../../io/files.ts';
import { localModules } from '../../../io/imports.ts';
import type { Changes } from '../../jobs/subject.ts';
import { namedCodeOf } from '../code-files.ts';
import { readSources } from '../load.ts';
import { baseFilesOf, configPathsOf } from '../referenced-files.ts';
import { commandWords } from './command-words.ts';
import { importedFiles } from './imported-files.ts';

/** A scenario file and everything that its runs depend on. */
export interface Dependencies {
  /** The path of the scenario, in the form that `run` accepts. */
  readonly file: string;
  /** Absolute paths, including the scenario file. */
  readonly files: readonly string[];
  /**
   * The part of `files` that the scenario's commands and imports resolve to. Unlike the rest, it does not depend on
   * what this process has loaded, so a different list means different code.
   */
  readonly code: readonly string[];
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
  // Many scenarios may share a script.
  const searches: Record<string, Promise<readonly string[]>> = {};
  const importsOf = (script: string) => (searches[script] ??= importedFiles(script));
  return Promise.all(
    readSources(files, overrides).map(async ({ file, source }) => {
      const own = resolve(locateScenario(file));
      if (source instanceof UsageError) return { file, files: [own], code: [], error: source.message };
      const { scripts, others } = namedCodeOf(source, overrides, commandWords);
      const imported = await Promise.all(scripts.map(importsOf));
      const code = [...others, ...imported.flat()];
      // These add missing files, imports of types, and files that a protocol has required by a computed path.
      const modules = await Promise.all(scripts.map(localModules));
      const all = [own, ...baseFilesOf(source), ...configPathsOf(source), ...code, ...modules.flat()];
      return { file, files: [...new Set(all)], code, error: null };
    }),
  );
}
