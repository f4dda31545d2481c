// In TypeScript, './a.js' means a.ts, but the bundler prefers an a.js that tsc has left beside it. In JavaScript,
// `require('./a')` means a.js, but the bundler prefers a.ts. The name is changed in the importing file, because the
// bundler applies neither tsconfig.json nor package.json to a path from a plugin.
import { dirname, resolve } from 'node:path';
import type * as Esbuild from 'esbuild';
import { isFile, isInstalled } from '../files.ts';
import { isTypeScript, typeScriptNamesOf } from '../imports.ts';

/** A name of a JavaScript file between quotes. */
const QUOTED_SCRIPT = /(?<=['"`])[^'"`\n]+\.[cm]?jsx?(?=['"`])/g;
/** A relative path that is the argument of `require`. */
const REQUIRED_PATH = /(?<=\brequire\(\s*['"`])\.\.?\/[^'"`\n]+(?=['"`]\s*\))/g;

interface Script {
  readonly path: string;
  readonly loader: Esbuild.Loader;
}

/** Where a source and its compiled file both exist, makes an import name the one that tsx or Node would load. */
export async function withCurrentSources(text: string, script: Script, build: Esbuild.PluginBuild): Promise<string> {
  if (isInstalled(script.path)) return text;
  const [pattern, hidden] = isTypeScript(script.path) ? [QUOTED_SCRIPT, hiddenSource] : [REQUIRED_PATH, hiddenScript];
  const sources = new Map<number, string>();
  for (const { 0: name, index } of text.matchAll(pattern)) {
    const source = await hidden(name, script.path, build);
    if (source !== undefined) sources.set(index, source);
  }
  if (sources.size === 0) return text;
  // A copy in which each candidate has its own name shows which of them are imports, and not ordinary strings.
  const markAt = (index: number) => `candidate-${index}`;
  const marked = text.replace(pattern, (name, index) => (sources.has(index) ? markAt(index) : name));
  const imported = await importsIn(marked, script, build);
  return text.replace(pattern, (name, index) => (imported.has(markAt(index)) ? sources.get(index)! : name));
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

/** Returns the name of the file that Node would require, if the bundler would pass it over for a TypeScript file. */
function hiddenScript(name: string, importer: string): string | undefined {
  const exists = (each: string) => isFile(resolve(dirname(importer), each));
  // A package.json may name another file than the index.
  const stems = exists(`${name}/package.json`) ? [name] : [name, `${name}/index`];
  if (exists(name) || !stems.some((stem) => typeScriptNamesOf(`${stem}.js`).some(exists))) return undefined;
  return stems.flatMap((stem) => [`${stem}.js`, `${stem}.json`]).find(exists);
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
