/**
 * Gives every incarnation of every node its own top-level variables, static fields and globals. The submission's files
 * are bundled into one function, which runs again whenever a node starts. The lab's own files are trusted, and are
 * loaded once, like the library.
 */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { basename, relative, resolve } from 'node:path';
import type * as Esbuild from 'esbuild';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { NodeClass, ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Host } from '../../../core/sim/node.ts';
import { compile } from '../../../io/compile/compile.ts';
import { importsOf } from '../../../io/imports.ts';
import { importUserFile } from '../custom-protocol.ts';
import { isPure, PERMITTED } from './pure-modules.ts';
import { finish, UnfinishedAwait, withoutAwait } from './top-level-await.ts';

/**
 * The globals that are passed to the submission as parameters. Other globals are slower, because the `with` statement
 * looks them up on every use.
 */
const COMMON_GLOBALS = { Array, Boolean, JSON, Map, Math, Number, Object, Set, String, Infinity, undefined };

type Exports = Readonly<Record<string, unknown>>;

/** The submission's modules that a protocol uses. */
export interface CompiledSubmission {
  readonly files: readonly string[];
  /** Evaluates the files again, and returns the exports of each. */
  readonly evaluate: () => readonly Exports[];
  /** Describes the last use of a forbidden module since the previous call, even if the code caught the exception. */
  readonly takeRefusal: () => string | null;
}

/**
 * @param labFiles the absolute paths of the lab's own files
 * @param library the exports of `splitbrain`
 * @throws UsageError with the file and line of a syntax error, a missing file or an import of a package
 */
export async function compileSubmission(
  protocol: string,
  labFiles: ReadonlySet<string>,
  library: Exports,
): Promise<CompiledSubmission> {
  const reached = new Set([protocol]);
  for (const file of reached) if (labFiles.has(file)) for (const imported of importsOf(file)) reached.add(imported);
  const files = [...reached.difference(labFiles)];
  const labModules: Exports[] = [];
  const { code, externals, awaits } = await bundle(files, labModulesPlugin(labFiles, labModules));
  const body = `return function (__exports, __load, __lab, __finish, ${Object.keys(COMMON_GLOBALS)}) { 'use strict';\n${code}\n};`;
  const inScope = new Function('scope', `with (scope) { ${body} }`);
  // A definition was validated when its file was loaded. Only its node classes are needed here.
  const modules = { __esModule: true, ...library, defineProtocol: (source: unknown) => source };
  let refusal: string | null = null;
  const nodeModules = nodeModulesOf(externals, (name) => {
    refusal = `A submission cannot use '${name}'. ${PERMITTED}`;
    throw new Error(refusal);
  });
  const load = (name: string) => {
    if (name !== 'splitbrain' && !nodeModules.has(name)) throw new Error(`Cannot import '${name}'. ${PERMITTED}`);
    return nodeModules.get(name) ?? modules;
  };
  const evaluate = () => {
    const scope = Object.create(globalThis);
    for (const name of ['globalThis', 'global']) Object.defineProperty(scope, name, { value: scope });
    const exports: Exports[] = [];
    inScope(scope)(exports, load, labModules, finish, ...Object.values(COMMON_GLOBALS));
    return exports;
  };
  try {
    // Node is about to import the files with the real modules, so a top-level use must be refused first.
    if (awaits || !nodeModules.keys().every(isPure)) evaluate();
  } catch (error) {
    // Node's import reports any other error, with its position.
    if (error instanceof UnfinishedAwait) refusal ??= error.message;
  }
  if (refusal !== null) throw new UsageError(refusal);
  const takeRefusal = () => {
    const taken = refusal;
    refusal = null;
    return taken;
  };
  return { files, evaluate, takeRefusal };
}

/**
 * Returns the modules of Node that a bundle imports. Unless a module is pure, each of its exports calls `refuse` when it
 * is used, so that an import left over from debugging costs no points.
 */
function nodeModulesOf(externals: ReadonlySet<string>, refuse: (name: string) => never): ReadonlyMap<string, unknown> {
  const names = [...externals].filter(module.isBuiltin);
  return new Map(
    names.map((name) => {
      const real = module.createRequire(import.meta.url)(name);
      if (isPure(name)) return [name, real];
      const getters = Object.keys(real).map((key) => [key, { get: () => refuse(name), enumerable: true }]);
      return [name, Object.freeze(Object.defineProperties({}, Object.fromEntries(getters)))];
    }),
  );
}

/** Replaces each lab file that the submission imports with its exports, which are added to `loaded`. */
function labModulesPlugin(labFiles: ReadonlySet<string>, loaded: Exports[]): Esbuild.Plugin {
  const load = async ({ path }: Esbuild.OnLoadArgs) => {
    if (!labFiles.has(path) || path.endsWith('.json')) return undefined;
    const exports: Exports = await importUserFile(basename(path), path);
    const source = `__lab[${loaded.push(exports) - 1}]`;
    const lines = Object.keys(exports)
      .map((name) => JSON.stringify(name))
      .map((name, index) => `const e${index} = ${source}[${name}]; export { e${index} as ${name} };`);
    return { contents: lines.join('\n') };
  };
  return { name: 'lab', setup: (build) => build.onLoad({ filter: /./ }, load) };
}

/** Replaces the library and Node's modules with calls of `__load`, and adds their names to `names`. */
function externalsPlugin(names: Set<string>): Esbuild.Plugin {
  const setup = (build: Esbuild.PluginBuild) => {
    build.onResolve({ filter: /^[^./]/ }, ({ path }) =>
      path === 'splitbrain' || path.startsWith('node:') || module.isBuiltin(path)
        ? { path, namespace: 'external' }
        : undefined,
    );
    build.onLoad({ filter: /./, namespace: 'external' }, ({ path }) => {
      names.add(path);
      return { contents: `module.exports = __load(${JSON.stringify(path)});` };
    });
  };
  return { name: 'externals', setup };
}

/** Bundles the files into a function body that pushes their exports to `__exports`. */
async function bundle(files: readonly string[], plugin: Esbuild.Plugin) {
  const missing = files.find((file) => !existsSync(file));
  if (missing !== undefined) throw new UsageError(`${basename(missing)} is missing, or is not a regular file.`);
  const imports = files.map((file, index) => `import * as m${index} from ${JSON.stringify(file)};`);
  const contents = `${imports.join('\n')}\n__exports.push(${files.map((_, index) => `m${index}`)});`;
  const externals = new Set<string>();
  const build = async (format: 'cjs' | 'esm') => {
    const plugins = [externalsPlugin(externals), plugin];
    const profile = { format, platform: 'neutral', supported: { 'import-meta': false }, tsconfigRaw: {} } as const;
    return (await compile({ contents, resolveDir: resolve() }, { ...profile, plugins })).code;
  };
  try {
    // Only the `esm` format permits top-level `await`. Any other error occurs in both formats.
    const plain = await build('cjs').catch(() => null);
    return { code: plain ?? (await withoutAwait(await build('esm'))), externals, awaits: plain === null };
  } catch (error) {
    const first = (error as Esbuild.BuildFailure).errors?.[0];
    if (first?.location == null) throw error;
    throw new UsageError(describeBuildError(first.text, first.location));
  }
}

function describeBuildError(text: string, { file, line, column, lineText, length }: Esbuild.Location): string {
  const place = `${relative('.', file)}:${line}:${column + 1}`;
  if (!text.startsWith('Could not resolve')) return `${place}: ${text}\n  ${line} | ${lineText.slice(0, 200)}`;
  const name = lineText.slice(column + 1, column + length - 1);
  if (name.startsWith('.')) return `${basename(name)} is missing, or is not a regular file (imported at ${place}).`;
  return `${place}: a submission cannot import '${name}'. ${PERMITTED}`;
}

/**
 * Returns a definition in which each node whose class the submission exports comes from a new evaluation.
 *
 * @param onStart is called with the host of each new node
 */
export async function isolated(
  definition: ProtocolDefinition,
  { files, evaluate }: CompiledSubmission,
  onStart: (host: Host) => void,
): Promise<ProtocolDefinition> {
  const ordinary = await Promise.all(files.map((file) => importUserFile(basename(file), file)));
  const wrap = (original: NodeClass) => {
    const path = pathTo(original, ordinary, DEEPEST_EXPORT);
    if (path === null) return original;
    function Isolated(host: Host) {
      onStart(host);
      const own = path!.reduce<unknown>((holder, key) => (holder as Exports)[key], evaluate());
      return new (own as NodeClass)(host);
    }
    // The original prototype tells the runner which handlers exist, but no instance uses it.
    Isolated.prototype = original.prototype;
    return Isolated as unknown as NodeClass;
  };
  const { node } = definition;
  if (typeof node === 'function') return { ...definition, node: wrap(node) };
  const roles = Object.entries(node).map(([role, each]) => [role, wrap(each)]);
  return { ...definition, node: Object.fromEntries(roles) };
}

/**
 * The maximum number of keys that lead to an exported node class. The longest path consists of the file, the export,
 * `node` and the role.
 */
const DEEPEST_EXPORT = 4;

/** Returns the keys that lead from `holder` to a value, or null if it is not within `depth` keys. */
function pathTo(wanted: unknown, holder: unknown, depth: number): readonly string[] | null {
  if (holder === wanted) return [];
  if (depth === 0 || typeof holder !== 'object' || holder === null) return null;
  for (const [key, value] of Object.entries(holder)) {
    const rest = pathTo(wanted, value, depth - 1);
    if (rest !== null) return [key, ...rest];
  }
  return null;
}
