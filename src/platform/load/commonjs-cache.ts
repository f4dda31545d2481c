// Node caches CommonJS modules by file name, so a new URL does not reload them.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { isAbsolute, resolve } from 'node:path';
import { isFile, isInstalled } from '../../environment/files.js';
import { localModules } from '../../environment/imports.js';

const { cache } = module.createRequire(resolve('any.js'));

const REQUEST = /\brequire\(\s*['"]([^'"\n]+)['"]/g;
/** A file from which no request resolves, even one that climbs many directories. */
const NOWHERE = resolve('/', 'nowhere/'.repeat(20));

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
    if (cache[file]?.children.length) requiring.add(file);
    delete cache[file];
  }
  forgetResolvedPaths();
  for (const file of [...requiring].filter(isFile)) forgetRequestsOf(file);
}

/**
 * Node 20 also caches the requests of each directory. If `import` reloads `module.exports = require(…)`, such an entry
 * makes it detect a false cycle and export `{}`. A failing request removes the entry, and runs none of the user's code.
 */
function forgetRequestsOf(file: string): void {
  const stranded = Object.assign(new module.Module(file), { filename: NOWHERE, paths: [] });
  for (const [, request] of readFileSync(file, 'utf8').matchAll(REQUEST)) {
    if (isAbsolute(request!) || module.isBuiltin(request!)) continue;
    try {
      stranded.require(request!);
    } catch {
      // The failure is intended.
    }
  }
}

/** `require('./a')` may now mean `a.js` instead of `a/index.js`. Node has no public way to clear this cache. */
function forgetResolvedPaths(): void {
  const { _pathCache: paths = {} } = module as { readonly _pathCache?: Record<string, string> };
  for (const [request, file] of Object.entries(paths)) if (!isInstalled(file)) delete paths[request];
}
