import { existsSync, readFileSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { dirname, resolve } from 'node:path';
import { parse } from 'es-module-lexer';
import { isInstalled } from './files.ts';

const { cache } = module.createRequire(resolve('any.js'));

/**
 * Returns the absolute paths of a module and of the local files that it imports, directly or indirectly. Missing files
 * are included, so that a watcher notices when they appear. Packages and computed specifiers are excluded.
 */
export async function localModules(entry: string): Promise<readonly string[]> {
  const files = new Set([resolve(entry)]);
  for (const file of files) for (const imported of importsOf(file)) files.add(imported);
  return [...files];
}

/** Returns the absolute paths of the local files that a module imports directly. */
export function importsOf(file: string): readonly string[] {
  try {
    const real = realpathSync(file);
    const required = (cache[real]?.children ?? []).map(({ filename }) => filename);
    const imported = specifiersOf(real).flatMap((specifier) =>
      /^\.{0,2}\//.test(specifier) ? [importedFile(specifier, real)] : [],
    );
    return [...imported, ...required].filter((path) => !isInstalled(path));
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

export function isTypeScript(file: string): boolean {
  return /\.[cm]?tsx?$/.test(file);
}

/** Returns the names of the sources from which tsc would compile a JavaScript file of this name. */
export function typeScriptNamesOf(name: string): readonly string[] {
  const source = name.replace(/(\.[cm]?)js(x?)$/, '$1ts$2');
  if (source === name) return [];
  return name.endsWith('.js') ? [source, `${source}x`] : [source];
}

/**
 * Returns the file to which a relative import leads. In TypeScript, the name of a compiled file means its source, and
 * the extension may be omitted.
 */
export function importedFile(specifier: string, importer: string): string {
  const file = resolve(dirname(importer), specifier);
  const sources = typeScriptNamesOf(file);
  const candidates = isTypeScript(importer) ? [...sources, file] : [file, ...sources];
  return [...candidates, `${file}.ts`].find(existsSync) ?? file;
}
