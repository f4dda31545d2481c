// Node caches CommonJS modules by file name, so a new URL does not reload them.

import { existsSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { isAbsolute, resolve } from 'node:path';
import { isInstalled } from '../../environment/files.js';
import { importsOf, localModules, specifiersOf } from '../../environment/imports.js';

const requireFile = module.createRequire(resolve('any.js'));
const { cache } = requireFile;

let preloaded: ReadonlySet<string> | null = null;
/** The forgotten modules that required others, until they have been loaded again. */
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
}

/**
 * Loads the forgotten modules that a file still imports. If `import` is the first to reload a module of the form
 * `module.exports = require(…)`, Node 20 wrongly detects a cycle and exports `{}`.
 */
export function requireImportsOf(entry: string): void {
  if (requiring.size === 0) return;
  const files = new Set([entry]);
  for (const file of files) {
    for (const name of [...importsOf(file), ...specifiersOf(file)]) {
      try {
        const imported = module.createRequire(file).resolve(name);
        if (requiring.has(imported)) requireFile(imported);
        requiring.delete(imported);
        if (isAbsolute(imported) && !isInstalled(imported) && !(imported in cache)) files.add(imported);
      } catch {
        // If the import fails too, it reports the error.
      }
    }
  }
}

/** `require('./a')` may now mean `a.js` instead of `a/index.js`. Node has no public way to clear this cache. */
function forgetResolvedPaths(): void {
  const { _pathCache: paths = {} } = module as { readonly _pathCache?: Record<string, string> };
  for (const [request, file] of Object.entries(paths)) if (!isInstalled(file)) delete paths[request];
}
