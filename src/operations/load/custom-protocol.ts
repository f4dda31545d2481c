import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BuildFailure } from 'esbuild';
import { ProtocolSourceError } from '../../core/protocol/check-source.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { CustomProtocolError } from '../../io/custom-protocol-error.ts';
import { asTyped } from '../../io/files.ts';
import { userCode } from '../../io/process-state.ts';
import { forgetLocalModules, forgetModulesOf } from './commonjs-cache.ts';
import { problemsOfDefinition } from './custom-definition.ts';
import { withChangedModule } from './fixed-modules.ts';
import { importWithHooks, REVISION_MARK } from './protocol-hooks.ts';
import { enableTypeScript } from './typescript.ts';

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
  if (/\.[cm]?tsx?$/.test(file)) enableTypeScript();
  userCode.beforeLoad?.(path);
  await prepareReload(file);
  const { loaded, changed } = await withChangedModule(() => importRevision(path, file));
  if (changed === null) return loaded;
  throw new CustomProtocolError(
    path,
    `${asTyped(changed)} has changed, but Node cannot reload an ES module that 'require' or a CommonJS file has loaded. ` +
      'Restart the command, or import that module from an ES module',
  );
}

async function importRevision(path: string, file: string): Promise<{ readonly default?: unknown }> {
  const query = userCode.revision === 0 ? '' : `${REVISION_MARK}${userCode.revision}`;
  const url = pathToFileURL(file).href + query;
  try {
    return await importWithHooks(url);
  } catch (error) {
    userCode.loadErrors.add(error);
    const place = placeOf(error, file, url);
    const located = error instanceof SyntaxError && place === null ? await syntaxErrorIn(file, path) : null;
    throw new CustomProtocolError(path, located ?? describeFailure(error, path, place));
  }
}

/** Finds a syntax error in a file or in its local imports, because Node reports none of their positions. */
async function syntaxErrorIn(file: string, path: string): Promise<string | null> {
  const { compile } = await import('../../io/compile/compile.ts');
  try {
    await compile(file, { packages: 'external', format: 'esm', absWorkingDir: realpathSync(dirname(file)) });
    return null;
  } catch (error) {
    const { text, location } = (error as BuildFailure).errors?.[0] ?? {};
    if (location == null) return null;
    const place = `${join(dirname(path), location.file)}:${location.line}:${location.column + 1}`;
    return `loading ${path} failed: SyntaxError: ${text} (${place})`;
  }
}

/** The revision at which each file was last loaded. */
const revisions = new Map<string, number>();

async function prepareReload(file: string): Promise<void> {
  const { revision } = userCode;
  const isReload = revisions.size > 0 && revision > 0 && revisions.get(file) !== revision;
  const startsRevision = ![...revisions.values()].includes(revision);
  revisions.set(file, revision);
  // A program that uses the library has modules of its own, which must keep their state.
  const isLibrary = userCode.beforeLoad === null;
  if (isLibrary && isReload) await forgetModulesOf(file);
  if (!isLibrary && startsRevision) forgetLocalModules();
}

/** Lists the problems on a single line, because a code frame follows. */
function listProblems(problems: readonly string[]): string {
  if (problems.length === 1) return `${problems[0]}`;
  return `${problems.length} problems: ${problems.map((problem, index) => `(${index + 1}) ${problem}`).join('; ')}`;
}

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
