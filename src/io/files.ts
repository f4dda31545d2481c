import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { normalize } from 'node:path/posix';
import { invocation } from '../core/base/text/commands.ts';
import { nearest } from '../core/base/text/nearest.ts';
import { NothingSelected, UsageError } from '../core/options/usage-error.ts';
import { bundledFile, bundledNames, bundledPaths } from './bundled-paths.ts';
import { fixedPrefix, isPattern, patternToRegExp } from './glob.ts';
import { packageRoot } from './package-root.ts';

const scenarioFile = /\.ya?ml$/i;
const reportFile = /\.json$/i;

/** Normalises a path to forward slashes, which reports use on every platform. */
export function forwardSlashes(path: string): string {
  return process.platform === 'win32' ? path.replaceAll('\\', '/') : path;
}

/** The distinct scenario files that the arguments match, and the errors for arguments that match no file. */
export interface Found {
  readonly files: readonly string[];
  /** Directories and patterns that contain no scenario. */
  readonly emptyPaths: readonly string[];
  readonly mistakes: readonly UsageError[];
  /** The argument that caused each of the `mistakes`. */
  readonly missing: readonly string[];
}

/**
 * Expands arguments to scenario files. A directory yields every `.yaml` and `.yml` file below it, and a pattern yields
 * its matches, both in alphabetical order.
 * @throws UsageError if the only argument does not exist
 * @throws NothingSelected if the directories and patterns contain no scenario
 */
export function findFiles(args: readonly string[]): Found {
  const files = new Map<string, string>();
  const emptyPaths: string[] = [];
  const mistakes: UsageError[] = [];
  const missing: string[] = [];
  for (const argument of args.map(forwardSlashes)) {
    const expanded = expandScenarios(argument);
    if (expanded instanceof UsageError) {
      mistakes.push(expanded);
      missing.push(argument);
    } else if (expanded.length === 0) emptyPaths.push(argument);
    else for (const file of expanded) if (!files.has(resolve(file))) files.set(resolve(file), file);
  }
  if (files.size === 0 && mistakes.length === 0) throw new NothingSelected(emptyPaths.map(nothingIn).join('\n'));
  if (files.size === 0 && mistakes.length === 1) throw mistakes[0]!;
  return { files: [...files.values()], emptyPaths, mistakes, missing };
}

/** Falls back to the bundled scenarios if the argument names nothing in the working directory. */
function expandScenarios(argument: string): readonly string[] | UsageError {
  const own = expand(argument, scenarioFile);
  if (!(own instanceof UsageError) && own.length > 0) return own;
  const bundled = bundledMatches(argument);
  if (bundled.length > 0) return bundled;
  if (!(own instanceof UsageError) || !/^[\w-]+$/.test(argument) || existsSync(argument)) return own;
  if (bundledPath(`scenarios/${argument}`) !== null)
    return noSuchFile(argument, `To run the bundled scenarios of that directory: scenarios/${argument}`);
  const meant = argument.includes('-') ? nearest(argument, bundledNames().keys()) : null;
  return meant === null ? own : noSuchFile(argument, `Did you mean the bundled scenario ${meant}?`);
}

/**
 * `scenarios` and `scenarios/**` never select bundled scenarios. Otherwise, a CI job that starts in the wrong directory
 * would pass without running any of the project's own scenarios.
 */
function bundledMatches(argument: string): readonly string[] {
  const path = normalize(argument).replace(/\/$/, '');
  const start = isPattern(path) ? fixedPrefix(path) : path;
  if (existsSync(start)) return [];
  const file = bundledFile(path);
  if (file !== null) return [forwardSlashes(file)];
  if (!start.startsWith('scenarios/')) return [];
  const pattern = patternToRegExp(isPattern(path) ? path : `${path}/**`);
  return bundledPaths().filter((each) => pattern.test(each));
}

export function nothingIn(place: string): string {
  const brought = isPattern(place) ? bundledPath(fixedPrefix(place)) : null;
  const remedy = brought === null ? '' : ` It comes with splitbrain: ${brought}`;
  return `No scenario file (*.yaml, *.yml) in ${place}.${remedy}`;
}

/** Expands the arguments of `merge` to report files, because not every shell expands patterns. */
export function findReports(args: readonly string[]): readonly string[] {
  return args.flatMap((argument) => {
    const expanded = isPattern(argument) ? expand(forwardSlashes(argument), reportFile) : [];
    // Keep an unmatched argument, so that reading it reports a missing file.
    return expanded instanceof UsageError || expanded.length === 0 ? [argument] : expanded;
  });
}

/** Expands one argument to the files that match `wanted`. An explicitly named file is accepted with any extension. */
export function expand(argument: string, wanted: RegExp): readonly string[] | UsageError {
  try {
    const kind = kindOf(argument);
    if (kind === 'directory') return walk(argument.replace(/\/+$/, '') || '/', wanted);
    if (kind === 'file') return [argument];
    if (!isPattern(argument)) return noSuchFile(argument);
    const pattern = argument.replace(/^\.\//, '');
    const start = fixedPrefix(pattern);
    if (kindOf(start) !== 'directory') return [];
    const matches = patternToRegExp(pattern);
    return walk(start, wanted).filter((path) => matches.test(path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    return new UsageError(`Cannot read ${argument}: ${(error as Error).message}.`);
  }
}

export function kindOf(path: string): 'file' | 'directory' | null {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return null;
  return stats.isDirectory() ? 'directory' : 'file';
}

/** Returns the matching files below a directory, sorted. Hidden directories and `node_modules` are skipped. */
function walk(directory: string, wanted: RegExp): readonly string[] {
  const found: string[] = [];
  const waiting = [directory];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    for (const entry of readdirSync(next, { withFileTypes: true })) {
      const path = next === '/' ? `/${entry.name}` : `${next}/${entry.name}`;
      if (entry.isDirectory()) {
        if (!entry.name.startsWith('.') && entry.name !== 'node_modules') waiting.push(path);
      } else if (wanted.test(entry.name)) found.push(path);
    }
  }
  return found.map((path) => path.replace(/^\.\//, '')).sort();
}

/** Returns the path relative to the working directory if the relative form is shorter. */
export function asTyped(path: string): string {
  const [whole, fromHere] = [path, relative(process.cwd(), path)].map(forwardSlashes) as [string, string];
  return fromHere.length <= whole.length ? fromHere : whole;
}

/**
 * Resolves a `scenarios/…` path from the documentation against this installation, which is usually not the working
 * directory.
 */
function bundledPath(path: string): string | null {
  const name = normalize(forwardSlashes(path));
  const file = join(packageRoot(), name);
  return /^scenarios(\/|$)/.test(name) && kindOf(file) !== null ? asTyped(file) : null;
}

/**
 * Builds the error for a missing file. The hint is the matching bundled scenario, a similar name in the same directory,
 * or `otherwise`.
 */
export function noSuchFile(
  path: string,
  otherwise = `See the scenarios that come with splitbrain: ${invocation.program} list scenarios`,
): UsageError {
  const brought = bundledPath(path);
  if (brought !== null) return new UsageError(`No such file: ${path}`, `It comes with splitbrain: ${brought}`);
  const directory = dirname(path);
  const siblings = kindOf(directory) === 'directory' ? readdirSync(directory) : null;
  if (siblings === null)
    return new UsageError(`No such file: ${path}`, `The directory ${directory} does not exist either.`);
  const suggestion = nearest(basename(path), siblings);
  const meant =
    suggestion === null ? null : forwardSlashes(directory === '.' ? suggestion : `${directory}/${suggestion}`);
  return new UsageError(`No such file: ${path}`, meant === null ? otherwise : `Did you mean ${meant}?`);
}

/** Whether a path belongs to an installed package. */
export function isInstalled(path: string): boolean {
  return /[\\/]node_modules[\\/]/.test(path);
}

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
