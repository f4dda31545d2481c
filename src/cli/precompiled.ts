/**
 * Loads the modules in `dist/` from bytecode cached by the build, because parsing and compiling them dominates the run
 * time of short commands. Node caches bytecode only for scripts, so each module is stored as a function that returns
 * its exports (see scripts/precompile.js).
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';

type Exports = Readonly<Record<string, unknown>>;

/** A module wrapped in a function. The parameters replace `import … from`, `import(…)` and `import.meta`. */
type Body = (
  importNow: (specifier: string) => unknown,
  importLater: (specifier: string) => Promise<unknown>,
  meta: { readonly url: string; readonly entries: string },
) => Exports;

const dist = import.meta.dirname;

/** Bytecode is specific to one V8 version and architecture. */
export const directory = join(dist, 'precompiled', `${process.versions.v8}-${process.arch}`);

/** The loaded modules, by path within `dist/`. */
export const loaded = new Map<string, { readonly script: Script; readonly exports: Exports }>();

// V8 accepts bytecode only under the flags of the build. These flags have already sized the heap, so they can be reset.
for (const size of ['--max-semi-space-size=', '--max-old-space-size='])
  if (process.execArgv.some((flag) => flag.startsWith(size)))
    process.getBuiltinModule('node:v8').setFlagsFromString(`${size}0`);

/**
 * Imports a module from `dist/`, using cached bytecode if there is any for this Node version.
 *
 * @param mayCacheAll whether Node may instead cache the code of all modules, including the user's
 */
export async function importBuilt(file: string, mayCacheAll = true): Promise<Exports> {
  if (!process.env.NODE_DISABLE_COMPILE_CACHE && isUpToDate(storedAs(file))) return load(file);
  if (mayCacheAll) process.getBuiltinModule('node:module').enableCompileCache();
  return import(urlOf(file));
}

/**
 * Returns true if the bytecode exists and no module was edited after it was written. Modules share classes, so either
 * all of them are loaded from bytecode or none is.
 */
function isUpToDate(stored: string): boolean {
  const builtMs = statSync(stored, { throwIfNoEntry: false })?.mtimeMs;
  if (builtMs === undefined) return false;
  const isOlder = (path: string) => (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0) <= builtMs;
  return [dist, join(dist, 'chunks')].every((parent) =>
    readdirSync(parent).every((name) => !name.endsWith('.js') || isOlder(join(parent, name))),
  );
}

export function load(file: string): Exports {
  const known = loaded.get(file);
  if (known !== undefined) return known.exports;
  const script = scriptOf(file);
  const importNow = (specifier: string) =>
    specifier.startsWith('.') ? load(join(dirname(file), specifier)) : process.getBuiltinModule(specifier);
  const importLater = async (specifier: string) =>
    specifier.startsWith('.') ? importNow(specifier) : import(specifier);
  const exports = (script.runInThisContext() as Body)(importNow, importLater, { url: urlOf(file), entries: directory });
  loaded.set(file, { script, exports });
  return exports;
}

/**
 * V8 rejects bytecode that was built with different flags, and compiles the source instead. Stack traces name the
 * original module, which has the same line numbers. The bytecode stores that name, so it must not include the directory
 * in which the package was built.
 */
export function scriptOf(file: string): Script {
  const stored = readFileSync(storedAs(file));
  const end = stored.indexOf(0);
  const filename = `splitbrain/dist/${file.replaceAll('\\', '/')}`;
  return new Script(stored.toString('latin1', 0, end), { filename, cachedData: stored.subarray(end + 1) });
}

/**
 * The source and its bytecode are stored in one file, separated by a zero byte. In separate files, the source and the
 * bytecode could get out of sync without V8 noticing.
 */
export function storedAs(file: string): string {
  return join(directory, `${file}.bin`);
}

function urlOf(file: string): string {
  return pathToFileURL(join(dist, file)).href;
}
