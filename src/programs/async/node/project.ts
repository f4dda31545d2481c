import { existsSync, readdirSync, readFileSync, type Stats, statSync } from 'node:fs';
import module from 'node:module';
import { dirname, join, posix, relative } from 'node:path';
import { forwardSlashes } from '../../../io/files.ts';
import { FILE_LIMITS } from '../../os/fs/limits.ts';
import { NotSimulatedError } from '../../shared/errors.ts';
import { APP, isInProject } from '../node-files.ts';
import type { Project } from '../port.ts';

const PACKAGES = `${APP}/node_modules/`;
/** The directories that programs cannot see, because their contents change between runs of the same scenario. */
const HIDDEN = ['.git', '.splitbrain', '.cache'];

export function ancestorsOf(directory: string): readonly string[] {
  return dirname(directory) === directory ? [directory] : [directory, ...ancestorsOf(dirname(directory))];
}

/** Returns the nearest directory with a package.json. Programs see it as /app. */
export function projectRoot(directory: string): string {
  return ancestorsOf(directory).find((each) => existsSync(join(each, 'package.json'))) ?? directory;
}

/** Returns the path under which programs see a file, so that a run does not depend on where the project is. */
export function pathInProject(file: string, root: string): string {
  const path = forwardSlashes(relative(root, file));
  return posix.join(APP, path.startsWith('../') ? path.replace(/^.*?(?=node_modules\/)|^(\.\.\/)+/, '') : path);
}

/** Gives programs read access to the project. Each file is read once, so every seed sees the same contents. */
export function readableProject(root: string, openDatabase: Project['openDatabase']): Project {
  const find = remembering((path) => findInProject(posix.normalize(path), root));
  const kindOf = (path: string) => {
    const { found } = find(path) ?? {};
    if (found === undefined) return null;
    return found.isDirectory() ? 'directory' : found.mode & 0o100 ? 'executable' : 'file';
  };
  const read = remembering((path) => find(path) && contentsOf(find(path)!, path));
  return { read, kindOf, isBuiltin: module.isBuiltin, openDatabase };
}

export function remembering<Result>(compute: (path: string) => Result): (path: string) => Result {
  const known = new Map<string, Result>();
  return (path) => {
    if (!known.has(path)) known.set(path, compute(path));
    return known.get(path)!;
  };
}

interface RealFile {
  readonly real: string;
  readonly found: Stats;
}

function findInProject(path: string, root: string): RealFile | null {
  const names = Buffer.from(path, 'latin1').toString().split('/').slice(2);
  if (!isInProject(path) || names.some((name) => HIDDEN.includes(name) || /[\\\0]/.test(name))) return null;
  // A workspace installs packages in a parent directory.
  const roots = `${path}/`.startsWith(PACKAGES) ? ancestorsOf(root) : [root];
  const real = roots.map((each) => join(each, ...names)).find((each) => existsSync(each));
  return real === undefined ? null : { real, found: statSync(real) };
}

function contentsOf({ real, found }: RealFile, path: string): ReturnType<Project['read']> {
  if (found.isDirectory()) {
    const entries = readdirSync(real).filter((name) => !HIDDEN.includes(name));
    return entries.map((name) => Buffer.from(name).toString('latin1')).sort();
  }
  if (found.size > FILE_LIMITS.projectFile)
    throw new NotSimulatedError(`used ${path}, which is larger than ${FILE_LIMITS.projectFile / 2 ** 20} MB`);
  return found.isFile() ? readFileSync(real, 'latin1') : null;
}
