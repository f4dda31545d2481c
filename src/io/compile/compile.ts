// All bundles of a user's code are made here, so that an import leads to the same file in each of them.
import { readFileSync } from 'node:fs';
import { extname, resolve } from 'node:path';
import type * as Esbuild from 'esbuild';
import { loadEsbuild, withEsbuildRestart } from '../build-tools.ts';
import { withCurrentSources } from './current-sources.ts';
import { restorePlaces } from './error-places.ts';

export const SCRIPT = /\.[cm]?[jt]sx?$/;

/** The settings that are the same for every bundle. */
const COMMON = {
  bundle: true,
  write: false,
  metafile: true,
  logLevel: 'silent',
  // Node runs every module that is imported, whatever `sideEffects` or a `@__PURE__` comment says.
  ignoreAnnotations: true,
} as const;

/** The conditions in a package's `exports` that Node has and the bundler lacks. The bundler would add `module` instead. */
const CONDITIONS = ['module-sync'];

/** What one use of a user's code needs from the bundler. */
export interface Profile extends Omit<Esbuild.BuildOptions, keyof typeof COMMON | 'entryPoints' | 'stdin'> {
  /** Changes the text of a script that no plugin has loaded. */
  readonly rewrite?: (source: string, path: string) => string | Promise<string>;
}

export interface Compiled {
  readonly code: string;
  readonly metafile: Esbuild.Metafile;
}

/**
 * Combines a module and its imports.
 *
 * @param entry a file, or generated code
 * @throws Esbuild.BuildFailure if a file is missing or does not compile
 */
export async function compile(entry: string | Esbuild.StdinOptions, profile: Profile): Promise<Compiled> {
  const { rewrite = (source) => source, plugins = [], absWorkingDir = resolve(), ...options } = profile;
  const { outputFiles, metafile } = await withEsbuildRestart(() =>
    loadEsbuild().build({
      ...options,
      ...COMMON,
      ...(typeof entry === 'string' ? { entryPoints: [entry] } : { stdin: entry }),
      absWorkingDir,
      conditions: CONDITIONS,
      plugins: [...plugins, scripts(rewrite, absWorkingDir)],
    }),
  );
  return { code: outputFiles[0]!.text, metafile };
}

/** Compiles `await` to generators, so that the caller's `Promise` decides when promise jobs run. */
export function lowerAwait(code: string, options: Esbuild.TransformOptions = {}): Promise<Esbuild.TransformResult> {
  const supported = { 'async-await': false, 'async-generator': false, 'for-await': false, ...options.supported };
  return withEsbuildRestart(() => loadEsbuild().transform(code, { ...options, supported, logLevel: 'silent' }));
}

function scripts(rewrite: NonNullable<Profile['rewrite']>, directory: string): Esbuild.Plugin {
  return {
    name: 'scripts',
    setup(build) {
      const rewritten = new Map<string, string>();
      build.onEnd(({ errors }) => restorePlaces(errors, rewritten, directory));
      build.onLoad({ filter: SCRIPT, namespace: 'file' }, async ({ path }) => {
        const source = readFileSync(path, 'utf8');
        const loader = extname(path).replace(/^\.[cm]?/, '') as Esbuild.Loader;
        const contents = await withCurrentSources(await rewrite(source, path), { path, loader }, build);
        if (contents === source) return undefined;
        rewritten.set(path, contents);
        return { contents, loader };
      });
    },
  };
}
