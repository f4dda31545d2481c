import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { customProtocolPath } from '../../core/scenario/load.ts';
import { isFile } from '../../io/files.ts';
import { localModules } from '../../io/imports.ts';
import { asyncProgramsOf, programWords } from '../../programs/index.ts';
import { goSourcesOf } from '../../programs/node.ts';
import type { Changes, ScenarioSource } from '../jobs/subject.ts';
import { programHomeOf } from './program-home.ts';

/** The absolute paths of the code that a scenario names. */
interface NamedCode {
  /** JavaScript and TypeScript, which may import further files. */
  readonly scripts: readonly string[];
  readonly others: readonly string[];
}

/** Returns the protocol files and programs that a scenario names, with their imports. Runs no user code. */
export async function codeOf(source: ScenarioSource, overrides: Changes['overrides']): Promise<readonly string[]> {
  const { scripts, others } = namedCodeOf(source, overrides, programWords);
  const modules = await Promise.all(scripts.map(localModules));
  return [...new Set([...others, ...modules.flat()])];
}

/** @param wordsOf finds the words that may name the files of executables */
export function namedCodeOf(
  source: ScenarioSource,
  overrides: Changes['overrides'],
  wordsOf: typeof programWords,
): NamedCode {
  const home = programHomeOf(source, { overrides });
  const beside = (path: string) => resolve(home, path);
  const protocol = customProtocolPath(source, overrides);
  if (protocol !== null) return { scripts: [beside(protocol), ...programsNamedIn(beside(protocol))], others: [] };
  const named = asyncProgramsOf(source, overrides);
  if (named !== null) {
    const { main, replace } = named;
    const paths = [...(typeof main === 'string' ? [main] : Object.values(main)), ...Object.values(replace)];
    return { scripts: paths.filter((path) => typeof path === 'string').map(beside), others: [] };
  }
  const words = wordsOf(source, overrides).map(beside);
  // Include go.mod, because it gives the version of any package that the command names by its import path.
  const programs = [
    ...[...words, ...(words.length > 0 ? [beside('go.mod')] : [])].filter(isFile),
    ...words.flatMap(goSourcesOf),
  ];
  const isScript = (path: string) => /\.[cm]?[jt]s$/.test(path);
  return { scripts: programs.filter(isScript), others: programs.filter((path) => !isScript(path)) };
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
