/** Reads the fields that refer to the roles of programs: `after`, `run.tests` and `clients.from`. */

import type { ServerPlan } from '../../core/scenario/cluster-plan.ts';
import type { ProtocolChoice } from '../../core/scenario/sections/topology.ts';
import type { Problems } from '../../core/scenario/text/problem.ts';
import { unknownName } from '../../core/scenario/text/section.ts';
import { described, type MapTree, type Tree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import { commandFor, isAsyncProgram, type ServerOptions } from '../servers/options.ts';

/** In `after`, this word stands for the start of the settle phase. */
export const SETTLE = 'settle';

type StartOrder = NonNullable<ProtocolChoice['startsAfter']>;

function itemsOf(tree: Tree | null): readonly Tree[] {
  return tree === null ? [] : tree.kind === 'list' ? tree.items : [tree];
}

export function namesIn(tree: Tree | null): readonly string[] {
  return itemsOf(tree).map((item) => textOf(item) ?? described(item));
}

/** Reads one role or a list of roles, and returns those that are known. */
function readRoleNames(tree: Tree, known: readonly string[], problems: Problems): readonly string[] {
  return itemsOf(tree).flatMap((item) => {
    const name = textOf(item) ?? described(item);
    if (known.includes(name)) return name;
    unknownName('role', name, item.span, known, problems);
    return [];
  });
}

/** Returns the options of a role in a scenario with `speaks: sockets`. */
export function optionsOfRole(
  { options, roleOptions }: Pick<ProtocolChoice, 'options' | 'roleOptions'>,
  role: string | null,
): ServerOptions {
  return (roleOptions?.[role ?? 'node'] ?? options) as unknown as ServerOptions;
}

/** Returns everything that a role waits for, directly or through other roles. */
export function awaitedBy(role: string, order: StartOrder): ReadonlySet<string> {
  const awaited = new Set(order[role]);
  for (const other of awaited) for (const further of order[other] ?? []) awaited.add(further);
  return awaited;
}

interface OrderedRole {
  readonly name: string;
  readonly ready: string | null;
  readonly after: Tree | null;
}

export function readStartOrder(roles: readonly OrderedRole[], problems: Problems): StartOrder {
  const known = [...roles.map(({ name }) => name), SETTLE];
  const waiting = roles.filter(({ after }) => after !== null);
  const order = Object.fromEntries(waiting.map(({ name, after }) => [name, readRoleNames(after!, known, problems)]));
  for (const { name, ready, after } of waiting) {
    const awaited = awaitedBy(name, order);
    if (awaited.has(name))
      problems.error(after!.span, `${name} can never start, because 'after' makes it wait for itself`, {
        suggestion: "Remove one 'after' from the cycle.",
      });
    else if (ready !== null && awaited.has(SETTLE))
      problems.error(after!.span, `${name} waits for the settle phase, but the run waits until ${name} is ready`, {
        suggestion: "Remove its 'ready'.",
      });
  }
  return order;
}

/** Reads `run.tests`. */
export function readTests(tree: Tree, { protocol }: ProtocolChoice, problems: Problems): readonly string[] {
  return readRoleNames(tree, Object.keys(protocol.roles ?? { node: 1 }), problems);
}

/** Reads `run.tests` for servers, whose final checks are tests too. */
export function readServerTests(tree: Tree, choice: ProtocolChoice, problems: Problems): readonly string[] {
  const tests = readTests(tree, choice, problems);
  for (const role of tests.filter((test) => optionsOfRole(choice, test).restart !== 'no'))
    problems.error(tree.span, `${role} is a test, and a restart policy would hide its failure`, {
      suggestion: 'Give a restart policy only to the roles of servers.',
    });
  const roles = Object.keys(choice.protocol.roles ?? { node: 1 });
  const finalChecks = roles.filter((role) => optionsOfRole(choice, role).isFinalCheck);
  return [...new Set([...tests, ...finalChecks])];
}

/** Reads `clients.from`, and returns the names of the nodes that report operations. */
export function readReportingNodes(
  clients: MapTree,
  choice: ProtocolChoice,
  servers: readonly ServerPlan[],
  problems: Problems,
): readonly string[] {
  const from = valueAt(clients, 'from')!;
  for (const { key, keySpan } of clients.entries.filter(({ key }) => key !== 'from' && key !== 'workload'))
    problems.warning(keySpan, `'${key}' has no effect, because the programs in 'from' choose their own operations`, {
      code: 'unused-setting',
    });
  if (itemsOf(from).length === 0) problems.error(from.span, 'the list of roles is empty', { expected: 'a role' });
  const roles = readRoleNames(from, Object.keys(choice.protocol.roles ?? { node: 1 }), problems);
  for (const role of roles) {
    const { run, events } = optionsOfRole(choice, role);
    const program = commandFor(run, role)![0]!;
    if (isAsyncProgram(program))
      problems.error(from.span, `${program} is an async program, and therefore has no events file`, {
        suggestion: `Write 'run: [node, ${program}]' to run it natively.`,
      });
    else if (!events)
      problems.error(from.span, `${role} has no events file`, { suggestion: "Remove 'events: false'." });
  }
  return servers.filter(({ role }) => roles.includes(role ?? 'node')).map(({ name }) => name);
}
