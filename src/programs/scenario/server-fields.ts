/** Reads the fields that can be given for all nodes with `speaks: sockets`, and also for one role. */

import { defaultOf, readLeaf } from '../../core/scenario/fields/leaf.ts';
import type { ValuesOfShapes } from '../../core/scenario/fields/shape.ts';
import type { Problems } from '../../core/scenario/text/problem.ts';
import { asList, asMap, checkKeys, unknownName } from '../../core/scenario/text/section.ts';
import { dataOf, described, type MapTree, type Tree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import type { LogPattern } from '../servers/log-patterns.ts';
import { isAsyncProgram, READY, type ServerOptions } from '../servers/options.ts';
import { isKind, KIND_NAMES, type Kind, problemWithFields } from '../shared/observations/kinds.ts';
import { readVariables } from './commands.ts';
import { LOG_PATTERN_FIELDS, NODE_FIELDS } from './fields.ts';
import type { ServerSupport } from './support.ts';

const EXIT_CODE = { kind: 'count', about: '', default: null, atMost: 255 } as const;
const PATTERN = "a pattern such as { match: 'became (?<role>leader|follower) at term (?<epoch>\\d+)' }";

export type NodeSettings = Omit<ServerOptions, 'run'>;

const NOTHING: NodeSettings = {
  driver: null,
  env: {},
  files: {},
  logs: [],
  exitCodes: [],
  fileSystem: NODE_FIELDS.fileSystem.default,
  options: {},
  events: NODE_FIELDS.events.default,
  restart: NODE_FIELDS.restart.default,
  restartDelayUs: defaultOf(NODE_FIELDS.restartDelay) as number,
};

export function readExitCodes(tree: Tree | null, problems: Problems): readonly number[] {
  return asList(tree, 'exitCodes', problems).map((code) => readLeaf(code, EXIT_CODE, problems) as number);
}

/** Maps and lists are added to those of `base`, and other values replace its values. */
export function readSettings(
  given: Partial<ValuesOfShapes<typeof NODE_FIELDS>>,
  support: ServerSupport,
  problems: Problems,
  base = NOTHING,
): NodeSettings {
  const { driver = null, env = null, files = null, logs = null, exitCodes = null } = given;
  const options = asMap(given.options ?? null, 'options', problems);
  const patterns = asList(logs, 'logs', problems).flatMap((item) => readPattern(item, problems) ?? []);
  return {
    driver: readDriver(driver, support, problems) ?? base.driver,
    env: { ...base.env, ...readVariables(env, problems) },
    files: { ...base.files, ...readFiles(files, support, problems) },
    logs: [...base.logs, ...patterns],
    exitCodes: [...base.exitCodes, ...readExitCodes(exitCodes, problems)],
    fileSystem: given.fileSystem ?? base.fileSystem,
    options: { ...base.options, ...(options && (dataOf(options) as NodeSettings['options'])) },
    events: given.events ?? base.events,
    restart: given.restart ?? base.restart,
    restartDelayUs: given.restartDelay ?? base.restartDelayUs,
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
  checkKeys(map, Object.keys(LOG_PATTERN_FIELDS), 'a log pattern', problems);
  const [match, role, mark] = ['match', 'role', 'mark'].map((name) => textOf(valueAt(map, name)) ?? undefined);
  if (match === undefined) {
    problems.error(map.span, "'match' must be a regular expression in quotes", { expected: PATTERN });
    return null;
  }
  try {
    if (valueAt(map, 'observe') !== null)
      return { match, ...(mark !== undefined && { mark }), ...readObservation(map, groupsOf(match), problems) };
    if (valueAt(map, 'with') !== null) problems.error(map.span, "'with' has no effect without 'observe'");
    if (role === undefined && mark === undefined && !groupsOf(match).includes('role'))
      problems.error(map.span, 'this pattern reports nothing', {
        expected: "'observe', 'role', 'mark' or a group (?<role>…)",
      });
    const misnamed = misnamedEpoch(groupsOf(match), role !== undefined);
    if (misnamed !== undefined)
      problems.warning(map.span, `the group '${misnamed}' has no effect, so election-safety is not checked`, {
        expected: "the name 'epoch'",
      });
  } catch (error) {
    problems.error(valueAt(map, 'match')!.span, (error as Error).message, { expected: "JavaScript's syntax" });
  }
  return { match, ...(role !== undefined && { role }), ...(mark !== undefined && { mark }) };
}

function readObservation(map: MapTree, groups: readonly string[], problems: Problems): Partial<LogPattern> {
  const name = valueAt(map, 'observe')!;
  const observe = textOf(name);
  if (!isKind(observe)) {
    unknownName('observation', observe ?? '', name.span, KIND_NAMES, problems);
    return {};
  }
  const constants = asMap(valueAt(map, 'with'), 'with', problems);
  const role = textOf(valueAt(map, 'role'));
  const fields = { ...(role !== null && { role }), ...(constants && (dataOf(constants) as LogPattern['with'])) };
  const problem = problemWithFields(observe, [...groups, ...Object.keys(fields)]);
  if (problem !== null)
    problems.error(map.span, problem, { expected: "each field as a named group (?<field>…) in 'match', or in 'with'" });
  return { observe, with: fields };
}

/** Returns the kinds of observation that nodes with these settings are able to report. */
export function observableKinds({ events, driver, logs }: NodeSettings, program: string): readonly Kind[] {
  if (events || driver !== null || isAsyncProgram(program)) return KIND_NAMES;
  return logs.flatMap(
    ({ observe, role, match }) => observe ?? (role || groupsOf(match).includes('role') ? 'role' : []),
  );
}

/** @throws SyntaxError if the source is not a regular expression */
export function groupsOf(source: string): readonly string[] {
  return Object.keys(new RegExp(`${new RegExp(source).source}|`).exec('')!.groups ?? {});
}

const LIKE_EPOCH = /^(epoch|term|view|ballot)$/i;

/** Returns the group that was probably meant as a role's epoch. Other unused groups are harmless. */
function misnamedEpoch(groups: readonly string[], hasFixedRole: boolean): string | undefined {
  const needsEpoch = (hasFixedRole || groups.includes('role')) && !groups.includes('epoch');
  return needsEpoch ? groups.find((name) => LIKE_EPOCH.test(name)) : undefined;
}
