import type { FaultDefinition } from '../../../faults/definition.ts';
import type { FaultSubject } from '../../../faults/fault.ts';
import type { MembershipChange } from '../../../sim/membership.ts';
import { readLeaf } from '../../fields/leaf.ts';
import { onOneLine } from '../../fixes/apply.ts';
import { offering, replacing, rewriting } from '../../fixes/fix.ts';
import { asMap, checkKeys, unknownName } from '../../text/section.ts';
import { described, type MapEntry, type Tree, valueAt } from '../../text/tree.ts';
import { rolesOf } from '../topology.ts';
import { readGroups } from './groups.ts';
import { readTarget, SOME_TARGET, type TargetContext } from './target.ts';

/** Reads the value that follows a fault's name, in the form that the fault's definition requires. */
export function readSubject(fault: MapEntry, definition: FaultDefinition, context: TargetContext): FaultSubject {
  const tree = fault.value;
  switch (definition.subject) {
    case 'target':
      return { kind: 'target', target: readTarget(tree, context) };
    case 'groups':
      return { kind: 'groups', groups: readGroups(tree, context) };
    case 'link':
      return readLink(tree, definition, context);
    case 'membership':
      return readMembership(fault, context);
    case 'message':
      return readMessage(tree, context);
    case 'all':
      if (tree.kind !== 'scalar' || tree.text !== 'all') {
        context.problems.error(tree.span, `${described(tree)} is not a valid value for ${definition.verb}`, {
          expected: 'all',
        });
      }
      return { kind: 'all' };
  }
}

function readLink(tree: Tree, { modifiers, example }: FaultDefinition, context: TargetContext): FaultSubject {
  const { problems, verb } = context;
  const ends = { from: SOME_TARGET, to: SOME_TARGET };
  const map = asMap(tree, verb, problems, `a map, as in '${example}'`);
  if (map === null) return { kind: 'link', ...ends };
  const isInside = ({ key }: MapEntry) => Object.hasOwn(modifiers, key);
  for (const { key, keySpan } of map.entries.filter(isInside)) {
    problems.error(keySpan, `'${key}' belongs next to '${verb}', not inside it`, {
      expected: `${verb}: { … }, ${key}: …`,
    });
  }
  checkKeys({ ...map, entries: map.entries.filter((entry) => !isInside(entry)) }, ['from', 'to'], verb, problems);
  for (const end of ['from', 'to'] as const) {
    const value = valueAt(map, end);
    if (value === null) problems.error(map.span, `'${end}' is missing`, { expected: `${verb}: { from: n1, to: n2 }` });
    else ends[end] = readTarget(value, { ...context, isEnd: true });
  }
  const { from, to } = ends;
  if (from.kind === 'node' && to.kind === 'node' && from.name === to.name) {
    problems.warning(
      valueAt(map, 'to')!.span,
      `there is no link from ${to.name} to itself, so this fault does nothing`,
    );
  }
  return { kind: 'link', ...ends };
}

/** The change that each key requests. A promotion is the addition of a node that is already a learner. */
const CHANGES: ReadonlyMap<string, MembershipChange> = new Map([
  ['add', 'add'],
  ['remove', 'remove'],
  ['transfer', 'transfer'],
  ['addLearner', 'add'],
  ['promote', 'add'],
]);

function readMembership(fault: MapEntry, context: TargetContext): FaultSubject {
  const { problems, verb } = context;
  const map = asMap(fault.value, verb, problems, `a map, as in '${verb}: { remove: n3 }'`);
  const [entry, second] = map?.entries ?? [];
  const change = CHANGES.get(entry?.key ?? '') ?? null;
  const node = entry?.value.kind === 'scalar' && typeof entry.value.value === 'string' ? entry.value.text : null;
  if (map === null) return { kind: 'membership', change: 'add', node: '' };
  if (entry === undefined || second !== undefined || change === null || node === null) {
    const expected = '{ add: n6 }, { remove: n2 }, { transfer: n3 }, { addLearner: n6 } or { promote: n6 }';
    problems.error(map.span, 'invalid membership change', { expected });
    return { kind: 'membership', change: 'add', node: '' };
  }
  if (change === 'transfer' && context.isRefused === true) {
    const message =
      "'expected: refused' cannot be used with 'transfer', because a leadership transfer is indistinguishable from an election";
    problems.error(entry.keySpan, message, { expected: 'add or remove' });
  }
  const asLearner = entry.key === 'addLearner';
  if (asLearner && context.isRefused === true)
    problems.error(entry.keySpan, "'expected: refused' cannot be used with 'addLearner'", {
      expected: 'add or remove',
    });
  if (change !== 'add' && context.topology !== null && rolesOf(context.topology).includes(node))
    return { kind: 'membership', change, node, target: readTarget(entry.value, context) };
  if (entry.key === 'promote') checkLearner(node, entry, context);
  else if (change === 'add') checkAdded(node, entry.value, fault, context);
  else checkMember(node, entry.value, context);
  return { kind: 'membership', change, node, ...(asLearner && { asLearner }) };
}

/** Checks that a node being added is either new to the cluster or removed by another fault entry. */
function checkAdded(node: string, { span }: Tree, fault: MapEntry, context: TargetContext): void {
  const { problems, topology, leaving, isRefused } = context;
  if (topology?.servers.some(({ name }) => name === node)) {
    if (leaving.includes(node) || isRefused === true) return;
    const words = "Add 'expected: refused' if the protocol should reject this change.";
    const edit = rewriting(fault, [`${fault.key}: ${onOneLine(fault.value)}`, 'expected: refused']);
    problems.error(span, `'${node}' is already a member`, { fixes: [offering(words, edit)] });
  } else if (topology?.clients.includes(node)) {
    problems.error(span, `'${node}' is a client`, { expected: 'a name such as n6' });
  } else if (!/^[a-z]+[1-9]\d{0,3}$/.test(node)) {
    problems.error(span, `'${node}' is not a valid name for a new node`, { expected: 'a name such as n6' });
  }
}

function checkLearner(node: string, { keySpan, value }: MapEntry, { problems, learners = [] }: TargetContext): void {
  if (learners.includes(node)) return;
  const words = `Write 'add', or add an earlier fault with 'reconfigure: { addLearner: ${node} }'.`;
  problems.error(value.span, `'${node}' is not a learner, so it cannot be promoted`, {
    fixes: [offering(words, replacing(keySpan, 'add'))],
  });
}

function checkMember(node: string, { span }: Tree, { problems, topology, joining }: TargetContext): void {
  if (topology === null) return;
  const servers = topology.servers.map(({ name }) => name);
  if (![...servers, ...joining].includes(node)) unknownName('node', node, span, servers, problems);
}

function readMessage(tree: Tree, { problems }: TargetContext): FaultSubject {
  if (tree.kind === 'scalar' && (tree.text === 'drop' || tree.text === 'duplicate' || tree.text === 'hold')) {
    return { kind: 'message', action: tree.text };
  }
  const delay = tree.kind === 'map' && tree.entries.length === 1 ? valueAt(tree, 'delay') : null;
  if (delay !== null) {
    const read = readLeaf(delay, DELAY, problems);
    if (isDistribution(read)) return { kind: 'message', action: 'delay', delay: read };
  } else {
    const expected = 'drop, duplicate, hold, or { delay: 300ms }';
    problems.error(tree.span, `${described(tree)} is not a message fault`, { expected });
  }
  return { kind: 'message', action: 'drop' };
}

const DELAY = { kind: 'durations', about: '', default: null } as const;

function isDistribution(value: unknown): value is import('../../../sim/random/distribution.ts').Distribution {
  return typeof value === 'object' && value !== null && 'quantile' in value;
}
