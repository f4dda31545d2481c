import { existsSync, realpathSync, statSync } from 'node:fs';
import module from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BuildFailure } from 'esbuild';
import { ProtocolSourceError } from '../../protocols/kit/check-source.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import { entryModule } from '../files/package-root.js';
import { problemsOfDefinition } from './custom-definition.js';
import { userCode } from './load-settings.js';
import { enableTypeScript, loadsTypeScript } from './typescript.js';

/** An error in a user's protocol file. The caller adds the position in the scenario that names the file. */
export class CustomProtocolError extends Error {
  /** The path as written in the scenario. */
  readonly path: string;

  constructor(path: string, message: string) {
    super(message);
    this.name = 'CustomProtocolError';
    this.path = path;
  }
}

/**
 * Loads the protocol that a scenario names by path (`protocol: { use: ./lock.js }`), relative to the scenario file.
 * @throws CustomProtocolError if the file is missing, cannot be loaded or does not export a protocol
 */
export async function loadCustomProtocol(path: string, scenarioFile: string): Promise<ProtocolDefinition> {
  const file = resolve(dirname(scenarioFile), path);
  if (!existsSync(file)) throw new CustomProtocolError(path, `there is no protocol file ${path} next to the scenario`);
  if (statSync(file).isDirectory()) throw new CustomProtocolError(path, `${path} is a directory, not a protocol file`);
  const exports = await importUserFile(path, file);
  const problems = problemsOfDefinition(exports.default, path);
  if (problems.length > 0) throw new CustomProtocolError(path, listProblems(problems));
  return exports.default as ProtocolDefinition;
}

/**
 * Imports a user's file: an ES module in JavaScript or TypeScript, which may import from `splitbrain`.
 *
 * @param path the path as the user wrote it
 * @throws CustomProtocolError if it cannot be loaded
 */
export async function importUserFile(path: string, file: string): Promise<{ readonly default?: unknown }> {
  if (/\.[cm]?tsx?$/.test(file)) await enableTypeScript(dirname(file));
  userCode.beforeLoad?.(path);
  await prepareReload(file);
  const query = userCode.revision === 0 ? '' : `${revisionMark}${userCode.revision}`;
  const url = pathToFileURL(file).href + query;
  try {
    const standalone = await importStandalone(file, query);
    if (standalone !== null) return standalone;
    hookModules();
    return await import(url + protocolMark);
  } catch (error) {
    const place = placeOf(error, file, url);
    const located = error instanceof SyntaxError && place === null ? await syntaxErrorIn(file, path) : null;
    throw new CustomProtocolError(path, located ?? describeFailure(error, path, place));
  }
}

/** Finds a syntax error in a file or in its local imports, because Node reports none of their positions. */
async function syntaxErrorIn(file: string, path: string): Promise<string | null> {
  const { loadEsbuild } = await import('../hosts/async/tools.js');
  const options = { bundle: true, write: false, packages: 'external', format: 'esm', logLevel: 'silent' } as const;
  try {
    await loadEsbuild().build({ ...options, entryPoints: [file], absWorkingDir: realpathSync(dirname(file)) });
    return null;
  } catch (error) {
    const { text, location } = (error as BuildFailure).errors?.[0] ?? {};
    if (location == null) return null;
    const place = `${join(dirname(path), location.file)}:${location.line}:${location.column + 1}`;
    return `loading ${path} failed: SyntaxError: ${text} (${place})`;
  }
}

/** The `data:` URL of each file and revision, so that a file is evaluated once even if it is edited meanwhile. */
const standaloneUrls = new Map<string, string | null>();

/**
 * Imports a file without module hooks, or returns null if that is impossible or no faster. It also returns null when
 * splitbrain is used as a library, because the caller may import the same file itself.
 */
async function importStandalone(file: string, query: string): Promise<{ readonly default?: unknown } | null> {
  if ('registerHooks' in module || userCode.beforeLoad === null) return null;
  const key = file + query;
  if (!standaloneUrls.has(key)) {
    const { standaloneUrl } = await import('./standalone-module.js');
    const library = { whole: entryModule('index.js').href, core: entryModule('core.js').href };
    standaloneUrls.set(key, await standaloneUrl(file, library, query));
  }
  const url = standaloneUrls.get(key);
  if (url == null) return null;
  return import(url).catch((error) => {
    // A syntax error would name the `data:` URL, so let the caller import the real file instead.
    if (error instanceof SyntaxError) return null;
    throw error;
  });
}

/** The revision at which each file was last loaded. */
const revisions = new Map<string, number>();

async function prepareReload(file: string): Promise<void> {
  const { revision } = userCode;
  const isReload = revisions.size > 0 && revision > 0 && revisions.get(file) !== revision;
  revisions.set(file, revision);
  if (isReload) await (await import('./imports.js')).forgetCommonJs(file);
}

/** Lists the problems on a single line, because a code frame follows. */
function listProblems(problems: readonly string[]): string {
  if (problems.length === 1) return `${problems[0]}`;
  return `${problems.length} problems: ${problems.map((problem, index) => `(${index + 1}) ${problem}`).join('; ')}`;
}

/**
 * The prefix of the URL query that makes Node reload a module. The resolve hook adds the same query to the module's
 * imports.
 */
const revisionMark = '?splitbrain-revision=';

/** A suffix that is appended to the URL of a protocol file, so that the module hook recognises the file. */
const protocolMark = '?splitbrain-protocol';

/** Module hooks stay registered until the process exits, so one hook serves all protocol files. */
let hooked = false;

/**
 * Resolves `splitbrain` to this installation wherever the protocol file is, because a second copy of the classes would
 * fail `instanceof` checks. Also loads the protocol file as an ES module, regardless of the nearest package.json.
 */
function hookModules(): void {
  if (hooked) return;
  hooked = true;
  const url = entryModule('index.js').href;
  const { registerHooks } = module as typeof module & { registerHooks?: (hooks: { resolve: ResolveHook }) => void };
  if (registerHooks === undefined) {
    module.register(`data:text/javascript,${encodeURIComponent(asynchronousHook(url))}`);
    return;
  }
  registerHooks({
    resolve(specifier, context, next) {
      if (specifier === 'splitbrain') return { url, format: 'module', shortCircuit: true };
      if (!specifier.endsWith(protocolMark))
        return withRevision(next(specifier, context), context.parentURL, revisionMark);
      const found = next(specifier.slice(0, -protocolMark.length), context);
      return { ...found, format: formatOf(found.url) ?? found.format };
    },
  });
}

/**
 * Adds the importer's revision to the URL of a local file. This function must be self-contained, because its source is
 * also sent to the hooks thread.
 */
function withRevision(found: Resolved, parent: string | undefined, mark: string): Resolved {
  const at = parent?.indexOf(mark) ?? -1;
  const isLocal = found.url.startsWith('file:') && !found.url.includes('/node_modules/') && !found.url.includes('?');
  return at >= 0 && isLocal ? { ...found, url: found.url + parent!.slice(at) } : found;
}

/** The same hook for Node before 22.15, where hooks run in a separate thread and are passed as source text. */
function asynchronousHook(url: string): string {
  return `const mark = ${JSON.stringify(protocolMark)};
    const withRevision = ${withRevision};
    export async function resolve(specifier, context, next) {
      if (specifier === 'splitbrain') return { url: ${JSON.stringify(url)}, format: 'module', shortCircuit: true };
      if (!specifier.endsWith(mark))
        return withRevision(await next(specifier, context), context.parentURL, ${JSON.stringify(revisionMark)});
      const found = await next(specifier.slice(0, -mark.length), context);
      return /\\.[jt]s(\\?|$)/.test(found.url) ? { ...found, format: 'module' } : found;
    }`;
}

/** The module format of a protocol file, or undefined if its extension already determines it. */
function formatOf(url: string): string | undefined {
  if (/\.js(\?|$)/.test(url)) return 'module';
  return /\.ts(\?|$)/.test(url) && loadsTypeScript() ? 'module-typescript' : undefined;
}

interface Resolved {
  readonly url: string;
  readonly format?: string | null | undefined;
  readonly shortCircuit?: boolean;
}
type Next = (specifier: string, context: unknown) => Resolved;
type ResolveHook = (specifier: string, context: { readonly parentURL?: string }, next: Next) => Resolved;

/** Describes the error that loading the module threw. */
function describeFailure(error: unknown, path: string, place: string | null): string {
  if (error instanceof ProtocolSourceError)
    return `${path}${place === null ? '' : `, line ${place}`}: ${listProblems(error.problems)}`;
  const what = error instanceof Error ? `${error.name}: ${error.message}` : `it threw ${String(error)}`;
  return `loading ${path} failed: ${what}${place === null ? '' : ` (line ${place})`}`;
}

/** Returns the position in the user's own file at which the error was thrown, as `line:column`. */
function placeOf(error: unknown, file: string, url: string): string | null {
  if (!(error instanceof Error)) return null;
  const lines = (error.stack ?? '').split('\n');
  return lines.map((line) => placeIn(line, file) ?? placeIn(line, url)).find((found) => found !== null) ?? null;
}

function placeIn(line: string, name: string): string | null {
  const at = line.indexOf(`${name}:`);
  return at < 0 ? null : (/^\d+(:\d+)?/.exec(line.slice(at + name.length + 1))?.[0] ?? null);
}
