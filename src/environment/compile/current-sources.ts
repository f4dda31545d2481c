// In TypeScript, './a.js' means a.ts, but the bundler prefers an a.js that tsc has left beside it. The name is changed in
// the importing file, because the bundler applies neither tsconfig.json nor package.json to a path from a plugin.
import { dirname, resolve } from 'node:path';
import type * as Esbuild from 'esbuild';
import { isFile, isInstalled } from '../files.js';
import { isTypeScript, typeScriptNamesOf } from '../imports.js';

/** A name of a JavaScript file between quotes. */
const QUOTED_SCRIPT = /(?<=['"`])[^'"`\n]+\.[cm]?jsx?(?=['"`])/g;

interface Script {
  readonly path: string;
  readonly loader: Esbuild.Loader;
}

/** Makes the imports of a TypeScript file name the sources of any compiled files. */
export async function withCurrentSources(text: string, script: Script, build: Esbuild.PluginBuild): Promise<string> {
  if (!isTypeScript(script.path) || isInstalled(script.path)) return text;
  const sources = new Map<number, string>();
  for (const { 0: name, index } of text.matchAll(QUOTED_SCRIPT)) {
    const source = await hiddenSource(name, script.path, build);
    if (source !== undefined) sources.set(index, source);
  }
  if (sources.size === 0) return text;
  // A copy in which each candidate has its own name shows which of them are imports, and not ordinary strings.
  const markAt = (index: number) => `candidate-${index}`;
  const marked = text.replace(QUOTED_SCRIPT, (name, index) => (sources.has(index) ? markAt(index) : name));
  const imported = await importsIn(marked, script, build);
  return text.replace(QUOTED_SCRIPT, (name, index) => (imported.has(markAt(index)) ? sources.get(index)! : name));
}

/** Returns the name of a TypeScript file that the bundler might pass over for the JavaScript file of this name. */
async function hiddenSource(name: string, importer: string, build: Esbuild.PluginBuild): Promise<string | undefined> {
  const resolveDir = dirname(importer);
  const candidates = typeScriptNamesOf(name);
  if (name.startsWith('.')) {
    const exists = (each: string) => isFile(resolve(resolveDir, each));
    return exists(name) ? candidates.find(exists) : undefined;
  }
  for (const candidate of candidates) {
    const { path, namespace } = await build.resolve(candidate, { resolveDir, importer, kind: 'import-statement' });
    if (namespace === 'file' && isTypeScript(path) && !isInstalled(path)) return candidate;
  }
  return undefined;
}

async function importsIn(contents: string, { loader }: Script, build: Esbuild.PluginBuild): Promise<Set<string>> {
  const names = new Set<string>();
  const recorder: Esbuild.Plugin = {
    name: 'imports',
    setup: ({ onResolve }) =>
      onResolve({ filter: /./ }, ({ path }) => {
        names.add(path);
        return { external: true };
      }),
  };
  // The project's settings may keep an unused import, or allow decorators on parameters.
  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true, experimentalDecorators: true } };
  const options = { bundle: true, write: false, format: 'esm', logLevel: 'silent', tsconfigRaw } as const;
  // The main build reports a syntax error with its place.
  await build.esbuild.build({ ...options, stdin: { contents, loader }, plugins: [recorder] }).catch(() => null);
  return names;
}
