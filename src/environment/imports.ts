import { existsSync, readFileSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { dirname, resolve } from 'node:path';
import { parse } from 'es-module-lexer';

const requireFile = module.createRequire(resolve('any.js'));
const { cache } = requireFile;

/**
 * Returns the absolute paths of a module and of the local files that it imports, directly or indirectly. Missing files
 * are included, so that a watcher notices when they appear. Packages and computed specifiers are excluded.
 */
export async function localModules(entry: string): Promise<readonly string[]> {
  const files = new Set([resolve(entry)]);
  for (const file of files) for (const imported of importsOf(file)) files.add(imported);
  return [...files];
}

/** Node caches CommonJS modules by file name, so a new URL does not reload them. */
export async function forgetCommonJs(entry: string): Promise<void> {
  const files = (await localModules(entry)).filter(existsSync).map((file) => realpathSync(file));
  const requiring = files.filter((file) => cache[file]?.children.length);
  for (const file of files) delete cache[file];
  // If `import` is the first to reload a module of the form `module.exports = require(…)`, Node 20 wrongly detects a
  // cycle and exports `{}`.
  for (const file of requiring) {
    try {
      requireFile(file);
    } catch {
      // The import will fail in the same way and report the error.
    }
  }
}

/** Returns the absolute paths of the local files that a module imports directly. */
export function importsOf(file: string): readonly string[] {
  try {
    const real = realpathSync(file);
    const required = (cache[real]?.children ?? []).map(({ filename }) => filename);
    const imported = specifiersOf(real).flatMap((specifier) =>
      /^\.{0,2}\//.test(specifier) ? [sourceOf(resolve(dirname(real), specifier))] : [],
    );
    return [...imported, ...required].filter((path) => !/[\\/]node_modules[\\/]/.test(path));
  } catch {
    // The loader reports a file that is missing or has a syntax error.
    return [];
  }
}

/** Returns the names in a module's imports, or none if the file is missing or cannot be parsed. */
export function specifiersOf(file: string): readonly string[] {
  try {
    return parse(readFileSync(file, 'utf8'))[0].flatMap(({ specifier }) => specifier ?? []);
  } catch {
    return [];
  }
}

/** A TypeScript file may be imported by the name of its compiled JavaScript, or without an extension. */
export function sourceOf(file: string): string {
  return [file, file.replace(/js$/, 'ts'), `${file}.ts`].find(existsSync) ?? file;
}
