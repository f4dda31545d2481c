import { genericProperties } from '../../checkers/registry.ts';
import { link } from '../../faults/verbs/link.ts';
import { reconfigure } from '../../faults/verbs/reconfigure.ts';
import type { Json, Model, Operation } from '../../models/model.ts';
import { inheritsBuiltIn } from '../../protocol/built-in.ts';
import type { NodeClass, ProtocolDefinition } from '../../protocol/definition.ts';
import type { MembershipChange } from '../../sim/membership.ts';
import { concurrentCommands } from '../../workloads/explored-commands.ts';
import type { WorkloadDefinition } from '../../workloads/workload.ts';
import type { ServerPlan } from '../cluster-plan.ts';
import { EXPLORE_FIELDS } from '../fields/table.ts';
import type { Registry } from '../registry.ts';
import type { ExplorePlan } from '../scenario.ts';
import { asList, asMap, readSection, unknownName } from '../text/section.ts';
import { dataOf, described, isNone, type MapTree, type Tree, valueAt } from '../text/tree.ts';
import { readGoal } from './examples/goal.ts';
import type { Reading } from './topology.ts';

const CHANGES = ['add', 'remove', 'transfer'] as const satisfies readonly MembershipChange[];

/** The maximum value of a search budget. The number of states grows exponentially with the budget. */
export const MOST = 9;
const ANY = Number.POSITIVE_INFINITY;
/** The default number of times that a timer may fire. Two firings are enough to produce a conflict. */
const USUAL_FIRINGS = 2;

export function readExplore(
  tree: Tree | null,
  protocol: ProtocolDefinition | null,
  workload: WorkloadDefinition | null,
  servers: readonly ServerPlan[],
  reading: Reading,
): ExplorePlan {
  const { problems } = reading;
  const given = readSection(asMap(tree, 'explore', problems), EXPLORE_FIELDS, 'explore', problems);
  const { timers, commands, duplicates, changes, reach, ...counts } = given;
  // Duplicates multiply the number of states, so they are explored by default only if the definition lists them.
  const listed = protocol?.nemesisFaults ?? (protocol?.omitsSurvives ? [] : protocol?.survives);
  const survivesLinks = listed?.includes(link.verb) === true;
  return {
    ...counts,
    ...(tree?.kind === 'map' && { written: tree.entries.map(({ key }) => key) }),
    ...(reach && protocol && !isNone(reach) && { reach: readGoal(reach, protocol, servers, problems) }),
    ...(protocol === null ? {} : { builtIn: builtInCode(protocol, reading.registry) }),
    duplicates: duplicates === null ? (survivesLinks ? ANY : 0) : readCount(duplicates, reading),
    ...readTimers(timers, protocol, reading),
    changes: readChanges(changes, protocol, reading),
    commands:
      commands === null ? (workload ? concurrentCommands(workload) : []) : readCommands(commands, workload, reading),
  };
}

function builtInCode(protocol: ProtocolDefinition, registry: Registry): NonNullable<ExplorePlan['builtIn']> {
  const bundled = [...genericProperties, ...registry.protocols.flatMap(({ properties }) => properties)];
  const properties = protocol.properties.filter((property) => bundled.includes(property)).map(({ name }) => name);
  const generic = registry.properties.filter((name) => !protocol.properties.some((own) => own.name === name));
  const inherits = classesOf(protocol).every(inheritsBuiltIn);
  const nodes = registry.protocols.includes(protocol) ? 'all' : inherits ? 'inherited' : 'none';
  return { nodes, properties: [...properties, ...generic] };
}

function classesOf({ node }: ProtocolDefinition): readonly NodeClass[] {
  return typeof node === 'function' ? [node] : Object.values(node);
}

function readCount(tree: Tree, { problems }: Reading): number {
  if (tree.kind === 'scalar' && tree.value === 'any') return ANY;
  const count = countOf(tree);
  if (count === null)
    problems.error(tree.span, `${described(tree)} is not a valid count`, { expected: `0 to ${MOST}, or any` });
  return count ?? 0;
}

/** Returns the value if it is an integer within the limit, and otherwise null. */
function countOf(tree: Tree): number | null {
  const count = tree.kind === 'scalar' ? tree.value : null;
  return typeof count === 'number' && Number.isInteger(count) && count >= 0 && count <= MOST ? count : null;
}

function readTimers(
  tree: Tree | null,
  protocol: ProtocolDefinition | null,
  reading: Reading,
): Pick<ExplorePlan, 'timers' | 'otherTimers'> {
  const usual = { timers: protocol?.exploredTimers ?? {}, otherTimers: USUAL_FIRINGS };
  if (tree === null) return usual;
  if (tree.kind === 'scalar') return { timers: {}, otherTimers: readFirings(tree, reading) };
  const timers: Record<string, number> = { ...usual.timers };
  for (const { key, keySpan, value } of asMap(tree, 'timers', reading.problems)?.entries ?? []) {
    const names = Object.keys(protocol?.timers ?? {});
    if (protocol !== null && !names.includes(key)) {
      unknownName(`timer of ${protocol.name}:`, key, keySpan, names, reading.problems);
    }
    timers[key] = readFirings(value, reading);
  }
  return { ...usual, timers };
}

/** Reads operator commands, such as `{ remove: n3 }`. Each command is issued once. */
function readChanges(
  tree: Tree | null,
  protocol: ProtocolDefinition | null,
  { problems }: Reading,
): ExplorePlan['changes'] {
  const items = asList(tree, 'changes', problems);
  if (items.length > 0 && protocol !== null && !protocol.cooperates.includes(reconfigure.verb)) {
    problems.error(tree!.span, `${protocol.name} does not support membership changes`, { expected: 'none' });
  }
  return items.flatMap((item) => {
    const [entry, ...others] = item.kind === 'map' ? item.entries : [];
    const change = CHANGES.find((name) => name === entry?.key);
    const node = entry?.value.kind === 'scalar' ? entry.value.text : '';
    if (change !== undefined && protocol?.membershipChanges?.includes(change) === false) {
      problems.error(item.span, `${protocol.name} does not support '${change}'`);
      return [];
    }
    if (change !== undefined && others.length === 0 && /^[a-z][a-z0-9-]*$/.test(node)) return [{ change, node }];
    problems.error(item.span, 'invalid membership change', {
      expected: 'a change such as { add: n4 }, { remove: n3 } or { transfer: n2 }',
    });
    return [];
  });
}

function readFirings(tree: Tree, { problems }: Reading): number {
  const count = countOf(tree);
  const expected = `the number of times that the timer may fire, from 0 to ${MOST}, as in { Election: 2 }`;
  if (count === null) problems.error(tree.span, `${described(tree)} is not a valid number of firings`, { expected });
  return count ?? 0;
}

function readCommands(tree: Tree, workload: WorkloadDefinition | null, reading: Reading): ExplorePlan['commands'] {
  const { problems } = reading;
  const lists = asList(tree, 'commands', problems);
  if (workload === null) {
    if (lists.length > 0)
      problems.error(tree.span, 'this protocol does not serve clients', { expected: 'no commands' });
    return [];
  }
  return lists.map((list) => {
    if (list.kind !== 'list') {
      const expected = 'a list for each client, as in [[{ write: 1 }], [{ read: x1 }]]';
      problems.error(list.span, `${described(list)} is not a list of commands`, { expected });
      return [];
    }
    return list.items.flatMap((item) => readCommand(item, workload, reading) ?? []);
  });
}

/** Reads a command, such as `{ write: 1 }`, `{ read: x1 }` or `{ write: 1, key: x2 }`. */
function readCommand(tree: Tree, { model, name }: WorkloadDefinition, { problems }: Reading): Operation | null {
  const map = asMap(tree, 'commands', problems, 'an operation with its value, as in { write: 1 }');
  if (map === null) return null;
  const [asked, ...others] = map.entries.filter(({ key }) => key !== 'key');
  if (asked === undefined || others.length > 0) {
    problems.error(map.span, 'a command must have exactly one operation', {
      expected: 'a command such as { write: 1 } or { write: 1, key: x2 }',
    });
    return null;
  }
  const { key: f, keySpan, value } = asked;
  if (!Object.hasOwn(model.operations, f)) {
    unknownName(`operation of the workload '${name}':`, f, keySpan, Object.keys(model.operations), problems);
    return null;
  }
  const operation = operationOf(model, f, value, map);
  const problem = model.problemWith?.(operation) ?? null;
  if (problem !== null) problems.error(value.span, problem);
  return problem === null ? operation : null;
}

function operationOf(model: Model, f: string, value: Tree, map: MapTree): Operation {
  const named = valueAt(map, 'key');
  if (!model.perKey) return { f, key: '', value: dataOf(value) as Json };
  const { readOnly } = model.operations[f]!;
  // A read has no argument, so its value names the key.
  const key = named ?? (readOnly ? value : null);
  const text = key?.kind === 'scalar' && key.value !== null ? key.text : 'x1';
  return { f, key: text, value: readOnly ? null : (dataOf(value) as Json) };
}
