/** Reads the fields of `protocol` for `speaks: sockets`. */

import { electionSafety } from '../../core/checkers/election-safety.ts';
import { areMet } from '../../core/checkers/property.ts';
import { offering, removing } from '../../core/scenario/fixes/fix.ts';
import type { ProtocolChoice, Reading } from '../../core/scenario/sections/topology.ts';
import type { Problems } from '../../core/scenario/text/problem.ts';
import { asList, readGiven } from '../../core/scenario/text/section.ts';
import { dataOf, described, type MapTree, type Tree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import { assertions, SETUP_COMPLETE } from '../servers/events/assertions.ts';
import { readsAssertions } from '../servers/events/events-file.ts';
import { type Command, commandFor, isAsyncProgram, type ServerOptions } from '../servers/options.ts';
import { clientsOf } from './async-programs.ts';
import { nameOf, readCommand, readFaultModel, type Shell } from './commands.ts';
import { EXECUTABLE_FIELDS, ROLE_FIELDS, SERVER_FIELDS } from './fields.ts';
import { checkRoleNames } from './named-programs.ts';
import { namesIn, readStartOrder, SETTLE } from './roles.ts';
import { groupsOf, observableKinds, readReady, readSettings } from './server-fields.ts';
import type { ServerSupport } from './support.ts';

/** Checks the programs that commands name. */
interface Loader extends Shell {
  /** Loads a program, and returns the reason why it cannot run, if there is one. */
  load(program: string): string | null;
}

const FORM_ONLY: Loader = { variables: [], canStart: () => true, load: () => null };

export function loaderFor(support: ServerSupport, { target, env }: Pick<ServerOptions, 'target' | 'env'>): Loader {
  const load = (program: string) => support.problemWithProgram(program, target);
  // A word that cannot be loaded may be a command of the shell itself, such as `cd`.
  const isGoPackage = (program: string) => load(program) === null && support.isGoPackage?.(program) === true;
  return {
    load,
    variables: Object.keys(env),
    canStart: (program) => !isAsyncProgram(program) && !isGoPackage(program),
  };
}

export function readServers(
  tree: MapTree,
  root: MapTree,
  support: ServerSupport,
  reading: Reading,
): ProtocolChoice | null {
  const { problems } = reading;
  const before = problems.errors.length;
  const { target, cpus, stalls, ...given } = readGiven(tree, SERVER_FIELDS, 'protocol', problems);
  const field = (name: string) => valueAt(tree, name);
  for (const mount of asList(field('mounts'), 'mounts', problems)) {
    const path = textOf(mount);
    const problem = path === null ? `${described(mount)} is not a path` : support.problemWithMount?.(path);
    if (problem != null) problems.error(mount.span, problem);
  }
  const clients = valueAt(root, 'clients');
  const hasOwnClients = clients?.kind === 'map' && valueAt(clients, 'from') !== null;
  const settings = {
    ...readSettings({ events: hasOwnClients, ...given }, support, problems),
    ...(target !== undefined && { target }),
    ...(cpus !== undefined && { cpus }),
    ...(stalls !== undefined && { stalls }),
  };
  const loader = loaderFor(support, settings);
  const options: ServerOptions = {
    ...settings,
    // A build may take minutes, so the program is built only if the other fields have no errors.
    run: readCommands('run', tree, problems.errors.length > before ? FORM_ONLY : loader, problems),
    ...(field('prepare') !== null && { prepare: readCommands('prepare', tree, loader, problems) }),
  };
  if (problems.errors.length === before) checkPreparation(options, tree, problems);
  const roles = problems.errors.length === before ? readRoles(tree, options, support, problems) : [];
  if (problems.errors.length === before) checkNativeFields(roles, tree, support, problems);
  const faultModel = readFaultModel(field('survives'), reading);
  if (problems.errors.length > before) return null;

  const [first] = roles as [Role];
  if (roles.every(({ program }) => isAsyncProgram(program))) {
    problems.error(field('run')!.span, "'run' names no server", { expected: "'main' for async programs alone" });
    return null;
  }
  const servesClients = hasOwnClients || first.options.driver !== null || isAsyncProgram(first.program);
  if (!servesClients && clients?.kind === 'map' && !hasNoClients(clients)) {
    problems.error(clients.span, "clients need a 'driver' in 'protocol' that sends their operations to the server", {
      expected: "'driver: ./driver.ts', or 'clients: { from: ROLE }' if a program reports its own operations",
    });
  }
  const base = support.define(options.run);
  const logs = roles.flatMap((role) => role.options.logs);
  // A scenario that captures the epochs of roles asks for `election-safety`.
  const hasEpochs = logs.some(({ match, observe = 'role' }) => observe === 'role' && groupsOf(match).includes('epoch'));
  // A pattern asks for the properties of its observation, so the report must say if it never matches.
  const logged = logs.flatMap(({ observe = 'role' }) => (observe === 'role' ? [] : observe));
  const hasAssertions = roles.some(({ options }) => readsAssertions(options));
  const observes = [...new Set(roles.flatMap(({ options, program }) => observableKinds(options, program)))];
  const protocol = {
    ...base,
    ...faultModel,
    // The name omits a major version suffix of the import path, such as `/v2`, as Go does when it names a binary.
    name: nameOf([first.program.replace(/(?<=\w)\/v\d+$/, '')]),
    heldRoles: [...new Set([...base.heldRoles, ...logs.flatMap(({ role }) => role ?? [])])],
    properties: base.properties.filter(({ name }) => name !== assertions.name || hasAssertions),
    checkedIfReported: base.properties
      .filter(({ needs }) => needs === undefined || !areMet(needs, logged))
      .map(({ name }) => name)
      .filter((name) => name !== electionSafety.name || !hasEpochs),
    observes,
    ...(roles.length === 1 && observes.includes('suspect') && !observes.includes('role') && { isDetector: true }),
  };
  const startsFirst = roles.flatMap(({ name, ready }) => (ready === null ? [] : [[name, ready] as const]));
  const startsAfter = readStartOrder(roles, problems);
  return {
    protocol: { ...protocol, ...clientsOf(root, protocol, reading) },
    options: { ...(Array.isArray(options.run) ? first.options : options) },
    ...(!Array.isArray(options.run) && {
      roleOptions: Object.fromEntries(roles.map(({ name, options }) => [name, { ...options }])),
    }),
    ...(startsFirst.length > 0 && { startsFirst: Object.fromEntries(startsFirst) }),
    ...(Object.keys(startsAfter).length > 0 && { startsAfter }),
  };
}

interface Role {
  readonly name: string;
  readonly program: string;
  readonly options: ServerOptions;
  readonly ready: string | null;
  readonly after: Tree | null;
}

/** Applies the fields of each role to the common ones. The common `driver` and `ready` belong to the first role. */
function readRoles(protocol: MapTree, common: ServerOptions, support: ServerSupport, problems: Problems): Role[] {
  const run = valueAt(protocol, 'run')!;
  const entries = run.kind === 'map' ? run.entries : [{ key: 'node', value: run }];
  return entries.map(({ key: name, value }, index): Role => {
    const own = value.kind === 'map' ? value : null;
    const field = (key: string) => (own && valueAt(own, key)) ?? (index === 0 ? valueAt(protocol, key) : null);
    const program = commandFor(common.run, name)![0]!;
    let options = index === 0 ? common : { ...common, driver: null };
    if (own !== null) {
      const given = readGiven(own, ROLE_FIELDS, `the role ${name}`, problems);
      if (isAsyncProgram(program)) refuseServerFields(own, program, problems);
      for (const key of index === 0 ? ['driver', 'ready'] : []) {
        const unused = valueAt(own, key) && valueAt(protocol, key);
        if (unused !== null)
          problems.error(unused.span, `this '${key}' has no effect, because the first role, ${name}, has its own`, {
            suggestion: 'Move it to the role that needs it.',
          });
      }
      options = { ...options, ...readSettings(given, support, problems, options) };
      if (valueAt(own, 'prepare') !== null) {
        options = {
          ...options,
          prepare: readProgram(valueAt(own, 'prepare'), own, loaderFor(support, options), problems),
        };
        checkPreparation(
          { ...options, run: { [name]: [program] }, prepare: { [name]: options.prepare as Command } },
          own,
          problems,
        );
      }
    }
    if (options.driver !== null && isAsyncProgram(program))
      problems.error(field('driver')!.span, `'driver' requires a server, but ${program} is an async program`);
    const ready = field('ready');
    if (ready !== null)
      options = { ...options, logs: [...options.logs, ...readReady(ready, program, options, problems)] };
    const after = own && valueAt(own, 'after');
    if (textOf(ready) === SETUP_COMPLETE) options = { ...options, isReadyAtSetup: true };
    if (namesIn(after).includes(SETTLE)) options = { ...options, isFinalCheck: true, restart: 'no' };
    return { name, program, options, ready: textOf(ready), after };
  });
}

function refuseServerFields(role: MapTree, program: string, problems: Problems): void {
  for (const { key, keySpan } of role.entries.filter(({ key }) => Object.hasOwn(EXECUTABLE_FIELDS, key)))
    problems.error(keySpan, `'${key}' does not apply to ${program}, which is an async program`, {
      suggestion: `Write 'run: [node, ${program}]' to run it natively.`,
    });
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
  roles: readonly Role[],
  protocol: MapTree,
  support: ServerSupport,
  problems: Problems,
): void {
  const programs = roles.flatMap(({ name, program, options }) => [
    program,
    commandFor(options.prepare, name)?.[0] ?? program,
  ]);
  const { target } = roles[0]!.options;
  const packages = programs.filter((program) => support.isGoPackage?.(program) ?? target !== undefined);
  const fields = (...keys: readonly string[]) => protocol.entries.filter(({ key }) => keys.includes(key));
  for (const entry of packages.length === 0 ? fields('target') : []) {
    problems.error(entry.keySpan, "'target' applies only to Go packages, and 'run' names none", {
      fixes: [offering("Remove 'target'.", removing(entry))],
    });
  }
  for (const program of target === undefined ? packages.filter((each) => support.isNative?.(each)) : []) {
    const name = program === '.' ? 'this directory' : program;
    problems.warning(valueAt(protocol, 'run')!.span, `${name} does not compile to WebAssembly, so it runs natively`, {
      suggestion: "Set 'target: native' to build it faster, or 'target: wasm' to see the compiler's errors.",
      isNote: true,
    });
  }
  if (programs.some((program) => support.isNative?.(program, target) ?? true)) return;
  const remedy = packages.length > 0 ? "set 'target: native'" : "name a Linux executable in 'run'";
  for (const entry of fields('mounts', 'cpus', 'stalls')) {
    const { key, keySpan } = entry;
    problems.error(keySpan, `'${key}' applies only to native programs, and 'run' names none`, {
      fixes: [offering(`Remove '${key}', or ${remedy}.`, removing(entry))],
    });
  }
}

function hasNoClients(clients: MapTree): boolean {
  const count = valueAt(clients, 'count');
  return count !== null && dataOf(count) === 0;
}

function readCommands(name: string, protocol: MapTree, loader: Loader, problems: Problems): ServerOptions['run'] {
  const given = valueAt(protocol, name);
  if (given?.kind !== 'map' || given.entries.length === 0) return readProgram(given, protocol, loader, problems);
  checkRoleNames(given.entries, problems);
  const commandOf = (role: Tree) => {
    if (name !== 'run' || role.kind !== 'map') return readProgram(role, protocol, loader, problems);
    const env = valueAt(role, 'env');
    const own = env?.kind === 'map' ? env.entries.map(({ key }) => key) : [];
    return readProgram(valueAt(role, 'run'), role, { ...loader, variables: [...loader.variables, ...own] }, problems);
  };
  return Object.fromEntries(given.entries.map(({ key, value }) => [key, commandOf(value)]));
}

export function readProgram(tree: Tree | null, parent: MapTree, loader: Loader, problems: Problems): Command {
  const command = readCommand(tree, parent, problems, loader);
  const [program] = command;
  if (program === undefined) return command;
  const problem =
    isAsyncProgram(program) && command.length > 1
      ? `${program} takes no arguments; it reads 'protocol.options' as node.options`
      : loader.load(program);
  if (problem != null) problems.errorInLines(tree!.span, problem);
  return command;
}
