import { statSync } from 'node:fs';
import module from 'node:module';
import { join, resolve } from 'node:path';
import type * as Esbuild from 'esbuild';
import type { ProgramInfo } from '../../../hosts/async/port.js';
import type { AsyncPrograms } from '../../../protocols/kit/definition.js';
import { packageRoot } from '../../files/package-root.js';
import { CustomProtocolError } from '../../load/custom-protocol.js';
import { instrument, programStart } from './instrument.js';
import { moduleCode } from './modules.js';
import { loadEsbuild } from './tools.js';

/** A program and its packages, as one function expression of the type `ProgramCode`. */
export interface Bundle extends ProgramInfo {
  readonly code: string;
}

/** The directory of the compiled runtime and modules. */
export const runtimeDirectory = (): string => join(packageRoot(), 'dist', 'async');

const ENTRY = '<entry>';
const VIRTUAL = 'virtual';
/**
 * `await` is compiled to generators that use the runtime's own promises, so that the simulation controls when promise
 * jobs run. Optional chains are compiled too, because `super.method?.()` would otherwise be left inside a generator.
 */
const LOWERED = { 'async-await': false, 'async-generator': false, 'for-await': false, 'optional-chain': false };
/** The fixed file location that programs see, so that a run does not depend on the project's real location. */
const META = { url: 'file:///app/main.js', filename: '/app/main.js', dirname: '/app' };

/**
 * @param file the program, relative to `directory`
 * @throws CustomProtocolError if a file is missing or does not compile
 */
export async function bundleProgram(
  file: string,
  replace: AsyncPrograms['replace'],
  directory: string,
): Promise<Bundle> {
  for (const path of [file, ...Object.values(replace)]) {
    if (path !== null && !statSync(resolve(directory, path), { throwIfNoEntry: false })?.isFile()) {
      throw new CustomProtocolError(path, `the file ${path} does not exist in ${directory}`);
    }
  }
  const esbuild = loadEsbuild();
  try {
    const { outputFiles, metafile } = await esbuild.build({
      stdin: { contents: entryCode(file, directory), resolveDir: directory, sourcefile: ENTRY },
      absWorkingDir: directory,
      bundle: true,
      write: false,
      metafile: true,
      // ESM is the only output format that allows top-level await.
      format: 'esm',
      // A package's browser build differs from the code that a server would run.
      platform: 'node',
      target: 'es2022',
      keepNames: true,
      // An import with a computed name becomes a call of the runtime's `require`.
      supported: { 'dynamic-import': false },
      define: {
        'import.meta': JSON.stringify(META),
        __filename: JSON.stringify(META.filename),
        __dirname: JSON.stringify(META.dirname),
      },
      banner: { js: "(async function (__node, __system, __loop, globalThis, require) { 'use strict';" },
      footer: { js: '})' },
      sourcemap: 'inline',
      sourcesContent: false,
      logLevel: 'silent',
      plugins: [virtualModules(replace, directory)],
    });
    // A file without exports passes for CommonJS, so the bundler does not report the missing import.
    const input = metafile.inputs[metafile.inputs[ENTRY]!.imports[0]!.path];
    if (input !== undefined && input.format === undefined) throw new CustomProtocolError(file, noDefaultExport(file));
    const { code, map } = await esbuild.transform(outputFiles[0]!.text, {
      sourcemap: true,
      sourcesContent: false,
      supported: LOWERED,
      logLevel: 'silent',
    });
    const { chains, internal } = importsOf(metafile);
    const imports = Object.values(metafile.inputs).flatMap((input) => input.imports);
    const absent = imports.filter(({ external }) => external).map(({ path }) => path);
    return { code: asExpression(instrument(code)), map: withoutSources(map, internal), chains, absent };
  } catch (error) {
    const { errors } = error as Partial<Esbuild.BuildFailure>;
    if (errors?.[0] === undefined) throw error;
    throw new CustomProtocolError(file, describe(errors[0], file));
  }
}

function entryCode(file: string, directory: string): string {
  const problem = `The default export of ${file} must be a function, such as: export default async function (node) {}`;
  return `import main from ${JSON.stringify(resolve(directory, file))};
    if (typeof main !== 'function') throw new TypeError(${JSON.stringify(problem)});
    await main(__node);`;
}

/**
 * The compiler outputs helper declarations followed by the program's function. Both are wrapped here in a single
 * expression, without changing line numbers.
 */
function asExpression(code: string): string {
  const start = programStart(code);
  return `(() => { ${code.slice(0, start)}return ${code.slice(start)}})()`;
}

function noDefaultExport(file: string): string {
  return `${file} has no default export; it needs \`export default async function (node) { … }\``;
}

function describe({ text, location }: Esbuild.Message, file: string): string {
  if (location?.file.endsWith(ENTRY)) return noDefaultExport(file);
  const place = location === null ? file : `${location.file}:${location.line}:${location.column + 1}`;
  const advice = /^Could not resolve "[^.]/.test(text) ? ". Install the package, or list it under 'replace'" : '';
  return `${place}: ${text}${advice}`;
}

/** Redirects built-in modules, native addons and the modules in `replace`. */
function virtualModules(replace: AsyncPrograms['replace'], directory: string): Esbuild.Plugin {
  const idOf = (name: string) => (module.isBuiltin(name) && !name.startsWith('node:') ? `node:${name}` : name);
  const replaced = new Map(Object.entries(replace).map(([name, file]) => [idOf(name), file]));
  return {
    name: VIRTUAL,
    setup(build) {
      build.onResolve({ filter: /^[^./]|\.node$/ }, ({ path, importer }) => {
        // Polyfills import `process` and `util` with a trailing slash, which would bypass the simulated versions.
        const id = idOf(path.replace(/^(process|util)\/$/, '$1'));
        const file = replaced.get(id);
        // A substitute may import the module that it wraps.
        if (typeof file === 'string' && resolve(directory, file) !== importer)
          return { path: resolve(directory, file) };
        const isVirtual = file === null || module.isBuiltin(id) || id.endsWith('.node');
        return isVirtual ? { path: id, namespace: VIRTUAL } : undefined;
      });
      build.onLoad({ filter: /./, namespace: VIRTUAL }, ({ path }) => ({
        contents: moduleCode(path),
        resolveDir: runtimeDirectory(),
      }));
    },
  };
}

/** Finds the files that are not the program's own, such as polyfills, and the shortest import chain to each virtual module. */
function importsOf({ inputs }: Esbuild.Metafile): Pick<Bundle, 'chains'> & { readonly internal: ReadonlySet<string> } {
  const reached = new Map<string, readonly string[]>([[ENTRY, []]]);
  const chains: Record<string, string> = {};
  for (const [file, chain] of reached) {
    for (const { path } of inputs[file]?.imports ?? []) {
      const id = path.startsWith(`${VIRTUAL}:`) ? path.slice(VIRTUAL.length + 1) : null;
      if (id !== null) chains[id] ??= [...chain, id].join(' → ');
      else if (!reached.has(path)) reached.set(path, [...chain, withinPackage(path)]);
    }
  }
  reached.delete(ENTRY);
  return { chains, internal: new Set(Object.keys(inputs).filter((file) => !reached.has(file))) };
}

function withinPackage(path: string): string {
  return path.replace(/^.*node_modules\//, '');
}

/** Removes the names of these sources from a source map, which hides their stack frames. */
function withoutSources(map: string, hidden: ReadonlySet<string>): string {
  const parsed: { sources: string[] } = JSON.parse(map);
  const sources = parsed.sources.map((source) => decodeURIComponent(source));
  const shown = (source: string) => source.replace(/^.*(?=node_modules\/)/, '');
  return JSON.stringify({ ...parsed, sources: sources.map((each) => (hidden.has(each) ? '' : shown(each))) });
}
