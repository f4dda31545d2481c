/** Reads the fields of `protocol` for `speaks: sockets`. */
import { isAsyncProgram } from '../../hosts/servers/index.js';
import type { LogPattern } from '../../hosts/servers/log-patterns.js';
import { type Command, commandFor, type ServerOptions } from '../../hosts/servers/options.js';
import { withAliases } from '../../protocols/kit/aliases.js';
import { readLeaf } from '../fields/leaf.js';
import type { ServerSupport } from '../registry.js';
import type { Problems } from '../text/problem.js';
import { asList, asMap, checkKeys } from '../text/section.js';
import { dataOf, described, type MapTree, type Tree, textOf, valueAt } from '../text/tree.js';
import { checkRoleNames, clientsOf } from './async-programs.js';
import type { ProtocolChoice, Reading } from './cast.js';
import { nameOf, readCommand, readFaultModel } from './commands.js';

const FIELDS = [
  'run',
  'speaks',
  'driver',
  'env',
  'files',
  'logs',
  'exitCodes',
  'fileSystem',
  'options',
  'survives',
  'prepare',
  'mounts',
  'cpus',
  'stalls',
];
const FILE_SYSTEM = { kind: 'choice', about: '', of: ['posix', 'ext4'], default: 'posix' } as const;
const EXIT_CODE = { kind: 'count', about: '', default: null, atMost: 255 } as const;
const CPUS = { kind: 'count', about: '', default: null, atLeast: 1, atMost: 64 } as const;
const STALLS = { kind: 'flag', about: '', default: true } as const;
const PATTERN = "a pattern such as { match: 'became (?<role>leader|follower) at term (?<epoch>\\d+)' }";

export function readServers(
  tree: MapTree,
  root: MapTree,
  support: ServerSupport,
  reading: Reading,
): ProtocolChoice | null {
  const { problems } = reading;
  const before = problems.errors.length;
  checkKeys(tree, FIELDS, 'protocol', problems);
  const field = (name: string) => valueAt(tree, name);
  const fileSystem = field('fileSystem');
  const [cpus, stalls] = [field('cpus'), field('stalls')];
  for (const mount of asList(field('mounts'), 'mounts', problems)) {
    const path = textOf(mount);
    const problem = path === null ? `${described(mount)} is not a path` : support.problemWithMount?.(path);
    if (problem != null) problems.error(mount.span, problem);
  }
  const given = asMap(field('options'), 'options', problems);
  const options: ServerOptions = {
    driver: readDriver(field('driver'), support, problems),
    env: readVariables(field('env'), problems),
    files: readFiles(field('files'), support, problems),
    logs: asList(field('logs'), 'logs', problems).flatMap((item) => readPattern(item, problems) ?? []),
    exitCodes: asList(field('exitCodes'), 'exitCodes', problems).map(
      (code) => readLeaf(code, EXIT_CODE, problems) as number,
    ),
    fileSystem: fileSystem !== null && readLeaf(fileSystem, FILE_SYSTEM, problems) === 'ext4' ? 'ext4' : 'posix',
    options: given === null ? {} : (dataOf(given) as ServerOptions['options']),
    ...(cpus !== null && { cpus: readLeaf(cpus, CPUS, problems) as number }),
    ...(stalls !== null && { stalls: readLeaf(stalls, STALLS, problems) as boolean }),
    // A build may take minutes, so the program is built only if the other fields have no errors.
    run: readCommands('run', tree, problems.errors.length > before ? null : support, problems),
    ...(field('prepare') !== null && { prepare: readCommands('prepare', tree, support, problems) }),
  };
  if (problems.errors.length === before) checkPreparation(options, tree, problems);
  if (problems.errors.length === before) checkNativeFields(options, tree, support, problems);
  const faultModel = readFaultModel(field('survives'), reading);
  if (problems.errors.length > before) return null;

  const { run, driver, logs } = options;
  const commands: readonly (readonly string[])[] = Array.isArray(run) ? [run] : Object.values(run);
  const isAsync = commands.map(([program]) => isAsyncProgram(program!));
  if (isAsync.every(Boolean)) {
    problems.error(field('run')!.span, "'run' names no server", { expected: "'main' for async programs alone" });
    return null;
  }
  if (driver !== null && isAsync[0])
    problems.error(field('driver')!.span, `'driver' requires a server, but ${commands[0]![0]} is an async program`);
  const clients = valueAt(root, 'clients');
  if (driver === null && !isAsync[0] && clients?.kind === 'map' && !hasNoClients(clients)) {
    problems.error(clients.span, "clients need a 'driver' in 'protocol' that sends their operations to the server", {
      expected: 'driver: ./driver.ts',
    });
  }
  const base = support.define(run);
  // The protocol's properties are kept only if a log pattern captures an epoch, because they must determine whether two
  // leaders share a term.
  const hasEpochs = logs.some(({ match }) => groupsOf(match).includes('epoch'));
  const protocol = {
    ...base,
    ...faultModel,
    // The name omits a major version suffix of the import path, such as `/v2`, as Go does when it names a binary.
    name: nameOf([commands[0]![0]!.replace(/(?<=\w)\/v\d+$/, '')]),
    heldRoles: [...new Set([...base.heldRoles, ...logs.flatMap(({ role }) => role ?? [])])],
    properties: hasEpochs ? base.properties : [],
  };
  return { protocol: withAliases({ ...protocol, ...clientsOf(root, protocol, reading) }), options: { ...options } };
}

function checkPreparation({ prepare, run }: ServerOptions, protocol: MapTree, problems: Problems): void {
  if (prepare === undefined) return;
  const { span } = valueAt(protocol, 'prepare')!;
  const commands = Array.isArray(prepare)
    ? [[null, prepare] as const]
    : Object.entries(prepare as Record<string, Command>);
  for (const [role, [program]] of commands) {
    const server = role === null ? null : Array.isArray(run) ? undefined : commandFor(run, role)?.[0];
    if (isAsyncProgram(program!))
      problems.error(span, `${program} cannot prepare a node`, { expected: `[node, ${program}]` });
    if (server === undefined || (server !== null && isAsyncProgram(server)))
      problems.error(span, `'run' has no server with the role '${role}'`, {
        expected: 'a command, or one for each role that needs it',
      });
  }
}

function checkNativeFields(
  options: ServerOptions,
  protocol: MapTree,
  support: ServerSupport,
  problems: Problems,
): void {
  const commands = [options.run, options.prepare ?? {}].flatMap((each): readonly Command[] =>
    Array.isArray(each) ? [each] : Object.values(each),
  );
  if (commands.some(([program]) => support.isNative?.(program!) ?? true)) return;
  for (const { key, keySpan } of protocol.entries.filter(({ key }) => ['mounts', 'cpus', 'stalls'].includes(key))) {
    problems.error(keySpan, `'${key}' applies only to native programs, and 'run' names none`, {
      suggestion: `Remove '${key}', or name a Linux executable in 'run'.`,
    });
  }
}

function hasNoClients(clients: MapTree): boolean {
  const count = valueAt(clients, 'count');
  return count !== null && dataOf(count) === 0;
}

/** @param support null to check only the form of the commands */
function readCommands(
  name: string,
  protocol: MapTree,
  support: ServerSupport | null,
  problems: Problems,
): ServerOptions['run'] {
  const read = (tree: Tree | null) => {
    const command = readCommand(tree, protocol, problems);
    const [program] = command;
    if (program === undefined) return command;
    const problem =
      isAsyncProgram(program) && command.length > 1
        ? `${program} takes no arguments; it reads 'protocol.options' as node.options`
        : support?.problemWithProgram(program);
    if (problem != null) problems.error(tree!.span, problem);
    return command;
  };
  const run = valueAt(protocol, name);
  if (run?.kind !== 'map' || run.entries.length === 0) return read(run);
  checkRoleNames(run.entries, problems);
  return Object.fromEntries(run.entries.map(({ key, value }) => [key, read(value)]));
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
    const from = value.kind === 'map' && value.entries.length === 1 ? textOf(valueAt(value, 'from')) : null;
    const problem = from === null ? null : support.problemWithFile(from);
    if (problem !== null) problems.error(value.span, problem);
    else if (from !== null) files[path] = { from };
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
function groupsOf(source: string): readonly string[] {
  return Object.keys(new RegExp(`${new RegExp(source).source}|`).exec('')!.groups ?? {});
}
