/**
 * Gives every incarnation of every node its own top-level variables, static fields and globals. The protocol file and
 * its imports are bundled into one function, which runs again whenever a node starts.
 */
import module from 'node:module';
import { basename, relative } from 'node:path';
import type * as Esbuild from 'esbuild';
import { UsageError } from '../../options/usage-error.js';
import type { NodeClass, ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { Host } from '../../sim/node.js';
import { loadEsbuild } from '../hosts/async/tools.js';

/** The modules of Node through which a node cannot reach another node or an earlier incarnation. */
const PURE_MODULES = ['assert', 'assert/strict', 'buffer', 'crypto', 'events', 'util'];

/** A free name inside `with` is looked up on every use, so the common ones are passed as parameters. */
const COMMON_GLOBALS = { Array, Boolean, JSON, Map, Math, Number, Object, Set, String, Infinity, undefined };

type Library = Readonly<Record<string, unknown>>;

/** Evaluates a protocol file anew, and returns its node classes. */
export type Evaluate = () => ProtocolDefinition['node'];

/**
 * @param library the exports of `splitbrain`
 * @throws UsageError with the file and line of a syntax error, a missing file or a forbidden import
 */
export function compileProtocol(file: string, library: Library): Evaluate {
  const body = `return function (module, require, ${Object.keys(COMMON_GLOBALS)}) { 'use strict';\n${bundle(file)}\n};`;
  const inScope = new Function('scope', `with (scope) { ${body} }`);
  // The definition was validated when the file was loaded. Only its node classes are needed here.
  const modules = { __esModule: true, ...library, defineProtocol: (source: unknown) => source };
  const load = (name: string) => (name === 'splitbrain' ? modules : module.createRequire(file)(name));
  return () => {
    const scope = Object.create(globalThis);
    for (const name of ['globalThis', 'global']) Object.defineProperty(scope, name, { value: scope });
    const loaded = { exports: {} as { readonly default: ProtocolDefinition } };
    inScope(scope)(loaded, load, ...Object.values(COMMON_GLOBALS));
    return loaded.exports.default.node;
  };
}

function bundle(file: string): string {
  const external = ['splitbrain', ...PURE_MODULES.flatMap((name) => [name, `node:${name}`])];
  try {
    return loadEsbuild().buildSync({
      entryPoints: [file],
      bundle: true,
      write: false,
      format: 'cjs',
      platform: 'neutral',
      external,
      tsconfigRaw: {},
      logLevel: 'silent',
    }).outputFiles[0]!.text;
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
  return `${place}: cannot import '${name}'. A submission may import splitbrain, its own files and these modules of Node: ${PURE_MODULES.join(', ')}.`;
}

/**
 * Returns a definition whose nodes each come from a new evaluation of the file.
 *
 * @param onStart is called with the host of each new node
 */
export function isolated(
  definition: ProtocolDefinition,
  evaluate: Evaluate,
  onStart: (host: Host) => void,
): ProtocolDefinition {
  // The original prototype tells the runner which handlers exist, but no instance uses it.
  const wrap = (original: NodeClass, select: (classes: ReturnType<Evaluate>) => NodeClass) => {
    function Isolated(host: Host) {
      onStart(host);
      return new (select(evaluate()))(host);
    }
    Isolated.prototype = original.prototype;
    return Isolated as unknown as NodeClass;
  };
  const { node } = definition;
  if (typeof node === 'function') return { ...definition, node: wrap(node, (own) => own as NodeClass) };
  const roles = Object.entries(node).map(([role, each]) => [role, wrap(each, (own) => (own as typeof node)[role]!)]);
  return { ...definition, node: Object.fromEntries(roles) };
}
