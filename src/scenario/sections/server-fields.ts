/** Reads the fields that can be given for all nodes with `speaks: sockets`, and also for one role. */

import type { LogPattern } from '../../hosts/servers/log-patterns.js';
import { isAsyncProgram, READY, type ServerOptions } from '../../hosts/servers/options.js';
import { readLeaf } from '../fields/leaf.js';
import type { ServerSupport } from '../registry.js';
import type { Problems } from '../text/problem.js';
import { asList, asMap, checkKeys } from '../text/section.js';
import { dataOf, described, type MapTree, type Tree, textOf, valueAt } from '../text/tree.js';
import { readFileSystem } from './commands.js';

export const NODE_FIELDS = [
  'run',
  'prepare',
  'ready',
  'driver',
  'env',
  'files',
  'logs',
  'exitCodes',
  'fileSystem',
  'options',
];
const EXIT_CODE = { kind: 'count', about: '', default: null, atMost: 255 } as const;
const PATTERN = "a pattern such as { match: 'became (?<role>leader|follower) at term (?<epoch>\\d+)' }";

export type NodeSettings = Pick<
  ServerOptions,
  'driver' | 'env' | 'files' | 'logs' | 'exitCodes' | 'fileSystem' | 'options'
>;

const NOTHING: NodeSettings = {
  driver: null,
  env: {},
  files: {},
  logs: [],
  exitCodes: [],
  fileSystem: 'posix',
  options: {},
};

/** Maps and lists are added to those of `base`, and other values replace its values. */
export function readSettings(tree: MapTree, support: ServerSupport, problems: Problems, base = NOTHING): NodeSettings {
  const field = (name: string) => valueAt(tree, name);
  const given = asMap(field('options'), 'options', problems);
  const logs = asList(field('logs'), 'logs', problems).flatMap((item) => readPattern(item, problems) ?? []);
  const exitCodes = asList(field('exitCodes'), 'exitCodes', problems).map(
    (code) => readLeaf(code, EXIT_CODE, problems) as number,
  );
  return {
    driver: readDriver(field('driver'), support, problems) ?? base.driver,
    env: { ...base.env, ...readVariables(field('env'), problems) },
    files: { ...base.files, ...readFiles(field('files'), support, problems) },
    logs: [...base.logs, ...logs],
    exitCodes: [...base.exitCodes, ...exitCodes],
    fileSystem: readFileSystem(tree, problems).fileSystem ?? base.fileSystem,
    options: { ...base.options, ...(given && (dataOf(given) as NodeSettings['options'])) },
  };
}

/**
 * Reads `ready`, and returns the log patterns that it stands for.
 *
 * @param program the program of the nodes to which the field applies
 */
export function readReady(
  tree: Tree,
  program: string,
  { driver }: NodeSettings,
  problems: Problems,
): readonly LogPattern[] {
  const match = textOf(tree);
  if (match === 'mark') {
    if (driver === null && !isAsyncProgram(program))
      problems.error(tree.span, `nothing can call node.mark('${READY}') for ${program}, because it has no driver`, {
        expected: 'a regular expression that its log matches when it is ready',
      });
    return [];
  }
  if (match === null || isAsyncProgram(program)) {
    const expected = `${isAsyncProgram(program) ? '' : 'a regular expression for a log line, or '}'mark' if the program calls node.mark('${READY}')`;
    problems.error(tree.span, `${described(tree)} does not say when ${program} is ready`, { expected });
    return [];
  }
  try {
    groupsOf(match);
  } catch (error) {
    problems.error(tree.span, (error as Error).message, { expected: "JavaScript's syntax" });
  }
  return [{ match, mark: READY }];
}

function readDriver(tree: Tree | null, support: ServerSupport, problems: Problems): string | null {
  if (tree === null) return null;
  const file = textOf(tree) ?? '';
  const problem = isAsyncProgram(file)
    ? support.problemWithProgram(file)
    : `${described(tree)} is not a .ts or .js file`;
  if (problem !== null) problems.error(tree.span, problem);
  return file;
}

function readVariables(tree: Tree | null, problems: Problems): ServerOptions['env'] {
  const entries = asMap(tree, 'env', problems, 'variables, as in { LOG_LEVEL: debug }')?.entries ?? [];
  return Object.fromEntries(
    entries.flatMap(({ key, value }) => {
      if (value.kind === 'scalar' && value.value !== null) return [[key, value.text]];
      problems.error(value.span, `${described(value)} is not the value of a variable`, {
        expected: 'text or a number',
      });
      return [];
    }),
  );
}

/** The key with which a system names one of its inputs in `files`, in place of `from`. */
export const INPUT_KEY = 'input of a system';

function readFiles(tree: Tree | null, support: ServerSupport, problems: Problems): ServerOptions['files'] {
  const files: Record<string, ServerOptions['files'][string]> = {};
  const example = '{ /etc/server.conf: { from: ./server.conf } }';
  for (const { key, keySpan, value } of asMap(tree, 'files', problems, `files, as in ${example}`)?.entries ?? []) {
    const path = key.startsWith('/') ? key : `/home/${key.replace(/^\.\//, '')}`;
    const others = ['/home/', '/tmp/', '/etc/hosts', '/etc/nsswitch.conf', ...Object.keys(files)];
    if (
      /\/\.{0,2}(\/|$)/.test(path) ||
      others.some((other) => other.startsWith(`${path}/`) || path.startsWith(`${other}/`))
    )
      problems.error(keySpan, `'${key}' cannot be the path of a file`, { expected: 'a path such as /etc/server.conf' });
    const named = (field: string) =>
      value.kind === 'map' && value.entries.length === 1 ? textOf(valueAt(value, field)) : null;
    const input = named(INPUT_KEY);
    const from = input ?? named('from');
    const problem = from === null ? null : support.problemWithFile(from);
    if (problem !== null) problems.error(value.span, problem);
    else if (from !== null) files[path] = input === null ? { from } : { from, isInput: true };
    else if (value.kind === 'scalar' && value.value !== null) files[path] = value.text;
    else
      problems.error(value.span, `${described(value)} is not the content of a file`, {
        expected: 'text, or { from: ./file }',
      });
  }
  return files;
}

function readPattern(tree: Tree, problems: Problems): LogPattern | null {
  const map = asMap(tree, 'logs', problems, PATTERN);
  if (map === null) return null;
  checkKeys(map, ['match', 'role', 'mark'], 'a log pattern', problems);
  const [match, role, mark] = ['match', 'role', 'mark'].map((name) => textOf(valueAt(map, name)) ?? undefined);
  if (match === undefined) {
    problems.error(map.span, "'match' must be a regular expression in quotes", { expected: PATTERN });
    return null;
  }
  try {
    if (role === undefined && mark === undefined && !groupsOf(match).includes('role'))
      problems.error(map.span, 'this pattern reports nothing', { expected: "'role', 'mark' or a group (?<role>…)" });
  } catch (error) {
    problems.error(valueAt(map, 'match')!.span, (error as Error).message, { expected: "JavaScript's syntax" });
  }
  return { match, ...(role !== undefined && { role }), ...(mark !== undefined && { mark }) };
}

/** @throws SyntaxError if the source is not a regular expression */
export function groupsOf(source: string): readonly string[] {
  return Object.keys(new RegExp(`${new RegExp(source).source}|`).exec('')!.groups ?? {});
}
