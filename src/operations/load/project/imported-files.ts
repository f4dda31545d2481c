import { resolve } from 'node:path';
import type { BuildFailure, Metafile, Plugin } from 'esbuild';
import { compile, SCRIPT } from '../../../io/compile/compile.ts';
import { isInstalled } from '../../../io/files.ts';

/** Captures `load` in `const load = createRequire(…)`. */
const LOADER_DECLARATION = /\b(\w+)\s*(?::\s*[\w.]+\s*)?=\s*(?:\w+\.)?createRequire\(/g;

/**
 * Returns the local files that a script's imports resolve to at present. It asks the bundler, which also follows
 * `require`, directories, aliases and linked packages.
 */
export async function importedFiles(entry: string): Promise<readonly string[]> {
  // Scripts are recorded as they load, because the bundler reports no inputs if one of them has an error.
  const scripts = new Set<string>();
  const attempt = (absent: readonly string[]) => link(entry, absent, scripts);
  const named = await attempt([])
    .catch((failure) => attempt(unresolvedIn(failure)))
    .then(namedFilesIn, () => []);
  return [...new Set([...scripts, ...named])].sort();
}

async function link(entry: string, absent: readonly string[], scripts: Set<string>): Promise<Metafile> {
  const { metafile } = await compile(entry, {
    platform: 'node',
    format: 'esm',
    external: ['splitbrain', ...absent],
    plugins: [onlyLocalScripts],
    rewrite(source, path) {
      scripts.add(path);
      return source.includes('createRequire') ? withLoaderImports(source) : source;
    },
  });
  return metafile;
}

/** A working program may import a package that is not installed, if its scenario replaces that package. */
function unresolvedIn({ errors = [] }: Partial<BuildFailure>): readonly string[] {
  return errors.flatMap(({ text }) => /^Could not resolve "(.*)"/.exec(text)?.[1] ?? []);
}

/**
 * Omits the data files that only a computed path matches. Those can include the reports and artifacts of a run, which
 * would then start the next run.
 */
function namedFilesIn({ inputs }: Metafile): readonly string[] {
  const imports = Object.values(inputs).flatMap((input) => input.imports);
  const named = imports.filter(({ external, original }) => !external && original !== undefined);
  // The bundler appends an import's attributes to its path.
  return named.map(({ path }) => resolve(path.replace(/ with \{.*/, ''))).filter((file) => !isInstalled(file));
}

/** Saves the bundler from reading packages and data files. */
const onlyLocalScripts: Plugin = {
  name: 'only-local-scripts',
  setup(build) {
    build.onLoad({ filter: /./, namespace: 'file' }, ({ path }) =>
      isInstalled(path) || !SCRIPT.test(path) ? { contents: 'module.exports = {};' } : undefined,
    );
  },
};

/** Appends an import for each module that is loaded through `createRequire`, which the bundler does not follow. */
function withLoaderImports(code: string): string {
  const names = [...code.matchAll(LOADER_DECLARATION)].map(([, name]) => name);
  const loaders = [...names, String.raw`createRequire\([^()]*\)`].join('|');
  const calls = code.matchAll(new RegExp(String.raw`\b(?:${loaders})\(\s*(['"\x60][^'"\x60\n]+['"\x60])\s*\)`, 'g'));
  return [code, ...[...calls].map(([, specifier]) => `;import(${specifier});`)].join('\n');
}
