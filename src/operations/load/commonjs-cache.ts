// Node caches CommonJS modules by file name, so a new URL does not reload them.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { dirname, resolve } from 'node:path';
import { isFile, isInstalled } from '../../io/files.ts';
import { localModules } from '../../io/imports.ts';

const { cache } = module.createRequire(resolve('any.js'));

/** Node has no public way to clear its other caches. */
const loader = module as {
  readonly _pathCache?: Record<string, string>;
  _load?(request: string, parent: object): unknown;
};

/** Captures the name of a package or an alias, which the cache of paths does not list by directory. */
const NAMED_REQUEST = /\brequire\(\s*['"]([^.'"][^'"\n]*)['"]/g;

let preloaded: ReadonlySet<string> | null = null;
/** The forgotten modules that required others. They stay listed, because a reload may fail before it reaches them. */
const requiring = new Set<string>();

/** Forgets the modules that can be traced from a file, and leaves the other modules of the process alone. */
export async function forgetModulesOf(entry: string): Promise<void> {
  forget((await localModules(entry)).filter(existsSync).map((file) => realpathSync(file)));
}

/**
 * Forgets all of the user's modules, however they were loaded. Call it before the first of them loads too, because
 * the modules of that moment are kept: splitbrain's own, and those of `--require`.
 */
export function forgetLocalModules(): void {
  const files = Object.keys(cache);
  preloaded ??= new Set(files);
  // A native addon cannot be loaded twice.
  forget(files.filter((file) => !preloaded!.has(file) && !isInstalled(file) && !file.endsWith('.node')));
}

function forget(files: readonly string[]): void {
  for (const file of files) {
    // An imported JSON file has no list of children.
    if (cache[file]?.children?.length) requiring.add(file);
    delete cache[file];
  }
  forgetResolvedPaths();
  for (const file of [...requiring].filter(isFile))
    for (const [, name] of readFileSync(file, 'utf8').matchAll(NAMED_REQUEST)) forgetRequest(name!, dirname(file));
}

/** `require('./a')` may now mean `a.js` instead of `a/index.js`. */
function forgetResolvedPaths(): void {
  const { _pathCache: paths = {} } = loader;
  for (const [key, file] of Object.entries(paths)) {
    if (isInstalled(file) || file in cache) continue;
    delete paths[key];
    const [request, directory] = key.split('\0');
    forgetRequest(request!, directory!);
  }
}

/**
 * Node also caches the requests of each directory. If `import` reloads `module.exports = require(…)`, such an entry
 * makes it detect a false cycle and export `{}`. Repeating the request removes the entry.
 */
function forgetRequest(request: string, directory: string): void {
  if (module.isBuiltin(request)) return;
  const parent = {
    path: directory,
    get filename(): never {
      throw new Error('The request must not resolve.');
    },
  };
  try {
    loader._load?.(request, parent);
  } catch {
    // The request has stopped before it could run any of the user's code.
  }
}
