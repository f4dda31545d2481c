// Node never reloads an ES module that `require` or a CommonJS file has loaded, because its URL has no revision.
// A run after a change to such a module would test the old code.

import { readFileSync } from 'node:fs';
import module from 'node:module';
import { resolve } from 'node:path';
import { types } from 'node:util';
import { isFile, isInstalled } from '../../io/files.ts';
import { importedFile, localModules, specifiersOf } from '../../io/imports.ts';
import { userCode } from '../../io/process-state.ts';

const { cache } = module.createRequire(resolve('any.js'));

/** The text with which each such module was first loaded. */
const loadedTexts = new Map<string, string>();

/** Users' files can share a module, so a changed one spoils every later load of the same revision. */
let changed: { readonly file: string; readonly revision: number } | null = null;

/** Runs `load`, and also returns a module whose text has changed although Node has kept its old code. */
export async function withChangedModule<T>(load: () => Promise<T>): Promise<{ loaded: T; changed: string | null }> {
  const before = new Set(Object.keys(cache));
  const loaded = await load();
  const added = Object.keys(cache).filter((file) => !before.has(file) && !isInstalled(file));
  const fixed = await Promise.all(added.flatMap(esModulesAt).map(localModules));
  for (const file of fixed.flat().filter(isFile)) {
    const text = readFileSync(file, 'utf8');
    if (!loadedTexts.has(file)) loadedTexts.set(file, text);
    if (loadedTexts.get(file) !== text) changed = { file, revision: userCode.revision };
  }
  return { loaded, changed: changed?.revision === userCode.revision ? changed.file : null };
}

/** Returns the file itself if it is an ES module, and otherwise the local files that it loads with `import()`. */
function esModulesAt(file: string): readonly string[] {
  if (types.isModuleNamespaceObject(cache[file]?.exports)) return [file];
  const relative = specifiersOf(file).filter((specifier) => specifier.startsWith('.'));
  return relative.map((specifier) => importedFile(specifier, file));
}
