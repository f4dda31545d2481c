// The bundler accepts ES modules that Node refuses to load. They are correct only if the user also runs them through a
// bundler or a loader. A project that shows no sign of one gets neither a pass nor a failure.
import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Metafile } from 'esbuild';
import { loadWalker } from '../../../io/build-tools.ts';
import { isFile, isInstalled } from '../../../io/files.ts';
import { packageOf } from '../port.ts';
import { Bindings } from './bindings.ts';
import { COMMON_JS_NAMES } from './common-js-names.ts';
import { parseFile } from './idioms.ts';
import { VIRTUAL } from './modules.ts';
import { ancestorsOf } from './project.ts';

/** The tools that load such modules, as a dependency or a script in package.json names them. */
const TOOLS = new RegExp(
  `\\b(${[
    'vitest|jest|tsx|ts-node|jiti|bun|babel|swc',
    'esbuild|vite|webpack|rollup|rolldown|rspack|parcel|tsup|tsdown|ncc|wrangler',
  ].join('|')})\\b`,
);
/** The files for which no compiler is needed. */
const PLAIN_FILE = /\.([cm]?js|json)$/;

type Import = Metafile['inputs'][string]['imports'][number];

interface Linked {
  readonly metafile: Metafile;
  readonly entry: string;
  /** The directory to which the other paths are relative. */
  readonly directory: string;
  readonly substitutes: readonly string[];
}

/** Returns the explanation for the first thing in the program's own files that only a bundler would load. */
export function whyNodeCannotLoad(linked: Linked): string | null {
  const { metafile, entry, directory } = linked;
  const files = ownFiles(linked);
  const isCompiled = files.some((path) => !PLAIN_FILE.test(path)) || `${VIRTUAL}:vitest` in metafile.inputs;
  if (isCompiled || namesTool(dirname(resolve(directory, entry)))) return null;
  const sources = new Map(files.map((path) => [path, readFileSync(resolve(directory, path), 'utf8')]));
  const isMadeGlobal = (name: string) =>
    sources.values().some((source) => new RegExp(`\\bglobal(This)?\\.${name}\\b`).test(source));
  const lacking = COMMON_JS_NAMES.filter((name) => !isMadeGlobal(name));
  for (const [path, source] of sources) {
    const { imports, format } = metafile.inputs[path]!;
    const [problem] = [
      ...imports.flatMap((each) => importProblem(each, resolve(directory, path), directory) ?? []),
      ...(format === 'esm' ? usedGlobals(source, lacking) : []).map((name) => `uses ${name} in an ES module`),
    ];
    if (problem !== undefined)
      return `${path} ${problem}, which Node refuses. Correct the file, or list the bundler that loads it in package.json`;
  }
  return null;
}

/** Substitutes run only in a simulation, and a package may be meant for bundlers. */
function ownFiles({ metafile, entry, directory, substitutes }: Linked): readonly string[] {
  const skipped = substitutes.map((path) => resolve(directory, path));
  const isOwn = (file: string) => !isInstalled(file) && !skipped.includes(file) && isFile(file);
  const reached = new Set([entry]);
  for (const file of reached)
    for (const { path } of metafile.inputs[file]?.imports ?? []) if (isOwn(resolve(directory, path))) reached.add(path);
  return [...reached].filter((path) => path in metafile.inputs);
}

/** A workspace may list its tools in a parent directory. */
function namesTool(directory: string): boolean {
  const manifests = ancestorsOf(directory).map((each) => join(each, 'package.json'));
  return manifests.filter(isFile).some((file) => TOOLS.test(readFileSync(file, 'utf8')));
}

function importProblem(found: Import, importer: string, directory: string): string | null {
  const { kind, original: name, path, external } = found;
  const isImport = kind === 'import-statement' || kind === 'dynamic-import';
  if (!isImport || external || name === undefined || name.includes('*') || path.startsWith(`${VIRTUAL}:`)) return null;
  if (path.endsWith('.json') && found.with?.type === undefined) return `imports '${name}' without { type: 'json' }`;
  const literal = name.startsWith('.')
    ? fileURLToPath(new URL(name, pathToFileURL(importer)))
    : fileInPackage(name, resolve(directory, path));
  return literal === null || isFile(literal) ? null : `imports '${name}' without the full name of the file`;
}

/** Returns the file that Node takes for a path within a package, or null if the package's manifest decides that. */
function fileInPackage(name: string, found: string): string | null {
  const owner = packageOf(`node_modules/${name}`);
  const root = ancestorsOf(found).find((each) => each.endsWith(join('node_modules', owner ?? '')));
  if (owner === null || owner === name || root === undefined) return null;
  const manifest = join(root, 'package.json');
  const hasExports = isFile(manifest) && /"exports"\s*:/.test(readFileSync(manifest, 'utf8'));
  return hasExports ? null : join(root, name.slice(owner.length));
}

/** Returns the names that a module uses without declaring them, and without asking whether they exist. */
function usedGlobals(source: string, names: readonly string[]): readonly string[] {
  const program = names.some((name) => source.includes(name)) ? parseFile(source) : null;
  if (program === null) return [];
  const bindings = new Bindings(program);
  const [used, tested] = [new Set<string>(), new Set<string>()];
  loadWalker().ancestor(program, {
    Identifier(node, _, ancestors) {
      if (!names.includes(node.name) || bindings.declarationOf(node.name, node) !== undefined) return;
      (Reflect.get(ancestors.at(-2)!, 'operator') === 'typeof' ? tested : used).add(node.name);
    },
  });
  // One test, such as `typeof require`, usually guards the uses of all the names.
  return tested.size > 0 ? [] : [...used];
}
