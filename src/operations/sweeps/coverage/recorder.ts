// Measures which of the user's code a worker executes. V8 does the counting, so the code and its runs do not change.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { type Profiler, Session } from 'node:inspector/promises';
import { join, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { decodedMappings, encodedMap, presortedDecodedMap, TraceMap } from '@jridgewell/trace-mapping';
import type { AnyNode } from 'acorn';
import { convert, type Options } from 'ast-v8-to-istanbul';
import { probing } from '../../../core/scenario/periods/probe.ts';
import { loadParser } from '../../../io/build-tools.ts';
import { packageRoot } from '../../../io/package-root.ts';
import type { Bundle } from '../../../programs/node.ts';
import { bundleCoverage, PROGRAM_SCRIPT } from '../../../programs/node.ts';
import type { Counted } from './counts.ts';

/** A bundle's source map gives the runtime's own modules no name, and the converter needs one. */
const RUNTIME_SOURCE = 'node_modules/splitbrain';

/** A script as V8 ran it. */
interface Script {
  readonly code: string;
  readonly coverage: Profiler.ScriptCoverage;
}

/** Starts counting. Call this before any user code is loaded. Returns a function that collects the counts once. */
export async function recordCoverage(): Promise<() => Promise<readonly Counted[]>> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  const bundles = new Map<string, { readonly bundle: Bundle; readonly directory: string }>();
  bundleCoverage.onBundle = (bundle, directory) =>
    bundles.set(bundle.code, { bundle, directory: realpathSync(directory) });
  // V8 takes and resets its counts at once, although the promise is settled later.
  const take = () => session.post('Profiler.takePreciseCoverage');
  const taken: ReturnType<typeof take>[] = [];
  probing.run = (probe) => {
    taken.push(take());
    const found = probe();
    void take();
    return found;
  };
  return async () => {
    const result = (await Promise.all([...taken, take()])).flatMap((each) => each.result);
    // The offsets refer to the code that V8 compiled, which a loader may have changed.
    await session.post('Debugger.enable');
    const counts: (readonly Counted[])[] = [];
    for (const coverage of result.filter(isUserScript)) {
      const { scriptSource: code } = await session.post('Debugger.getScriptSource', { scriptId: coverage.scriptId });
      const built = bundles.get(code);
      counts.push(
        await (built ? countsInBundle(coverage, built.bundle, built.directory) : countsIn({ code, coverage })),
      );
    }
    return counts.flat();
  };
}

function isUserScript({ url }: Profiler.ScriptCoverage): boolean {
  return url === PROGRAM_SCRIPT || (url.startsWith('file:') && isUserFile(fileURLToPath(url)));
}

function isUserFile(path: string): boolean {
  const isPackage = path.split(sep).includes('node_modules') || path.startsWith(join(packageRoot(), 'dist', sep));
  return !isPackage && /\.[cm]?[jt]sx?$/.test(path);
}

function countsInBundle(coverage: Profiler.ScriptCoverage, { code, map, moved }: Bundle, directory: string) {
  const traced = new TraceMap(map);
  const lines = decodedMappings(traced);
  const mappings = code.split('\n').map((_, index) => {
    const [start, original] = moved.findLast(([first]) => first <= index + 1) ?? [0, 0];
    return lines[index - start + original] ?? [];
  });
  const sources = traced.sources.map((source) => pathToFileURL(resolve(directory, source || RUNTIME_SOURCE)).href);
  const sourceMap = encodedMap(presortedDecodedMap({ version: 3, names: traced.names, sources, mappings }));
  const url = pathToFileURL(join(directory, PROGRAM_SCRIPT)).href;
  return countsIn({ code, coverage: { ...coverage, url } }, { sourceMap, ignoreNode: isGenerated });
}

/** Whether the bundler added a node: a loop's counter, or the generator that holds an async function's body. */
function isGenerated(node: AnyNode): boolean {
  if (node.type === 'FunctionExpression') return node.generator;
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'CallExpression') return false;
  const { callee } = node.expression;
  return callee.type === 'Identifier' && ['__loop', '__name'].includes(callee.name);
}

type Mapping = Pick<Options<AnyNode>, 'sourceMap' | 'ignoreNode'>;

/** Without a given source map, the converter uses the one that the code names, if any. */
async function countsIn(script: Script, mapping: Mapping = {}): Promise<readonly Counted[]> {
  // These options accept both ES modules and CommonJS.
  const ast = loadParser().parse(script.code, {
    ecmaVersion: 'latest',
    allowImportExportEverywhere: true,
    allowAwaitOutsideFunction: true,
    allowReturnOutsideFunction: true,
  });
  const files = Object.values(await convert<AnyNode>({ ...script, ...mapping, ast }));
  return files
    .filter(({ path }) => isUserFile(path))
    .flatMap(({ path: file, statementMap, s: executions, fnMap, f: calls }) => {
      // A source map can name a file that does not exist here.
      const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
      const statements = Object.entries(statementMap).map(([id, { start }]): Counted => {
        return { kind: 'statement', file, line: start.line, column: start.column, count: executions[id]! };
      });
      const functions = Object.entries(fnMap).map(([id, { name, decl }]): Counted => {
        const { line, column } = decl.start;
        const declaration = lines[line - 1]?.slice(column) ?? '';
        return { kind: 'function', file, line, column, name: nameInSource(name, declaration), count: calls[id]! };
      });
      return [...statements, ...functions];
    });
}

/** The bundler and the converter both make a repeated name unique by appending a number, as in `retry2` and `retry_2`. */
function nameInSource(name: string, declaration: string): string | undefined {
  if (name.startsWith('(anonymous')) return undefined;
  const written = /^[\p{ID_Continue}$]+/u.exec(declaration)?.[0] ?? name;
  const isNumbered = name.startsWith(written) && /^[_\d]+$/.test(name.slice(written.length));
  return isNumbered ? written : name;
}
