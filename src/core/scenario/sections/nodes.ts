import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../protocol/definition.ts';
import { PRESET_NODES } from '../../protocol/presets/preset.ts';
import type { ServerPlan } from '../cluster-plan.ts';
import { readLeaf } from '../fields/leaf.ts';
import type { Problems } from '../text/problem.ts';
import { listed, unknownName } from '../text/section.ts';
import { described, type MapTree, type Tree } from '../text/tree.ts';
import type { ProtocolChoice } from './topology.ts';

/** The maximum cluster size. Larger clusters would take too long to simulate. */
const MOST_NODES = 1000;

type Counts = Readonly<Record<string, number>>;

interface Bounds {
  readonly atLeast: number;
  readonly atMost: number;
}

/** Reads the field `nodes`. Falls back to the protocol's default if the field is missing or invalid. */
export function readNodes(
  tree: Tree | null,
  { protocol, preset, options, listedNodes = PRESET_NODES }: ProtocolChoice,
  problems: Problems,
): readonly ServerPlan[] {
  const first = capabilitiesOf(protocol).runsExecutables && options['firstNode'] === 'n0' ? 0 : 1;
  const usual = usualNodes(protocol, preset === undefined ? protocol.nodes : Math.min(listedNodes, MOST_NODES), first);
  if (tree === null) return usual;
  if (tree.kind === 'map') {
    const counts = readCounts(tree, protocol, problems);
    return counts === null ? usual : named(counts, protocol);
  }
  if (tree.kind === 'list') {
    problems.error(tree.span, `${described(tree)} is not a number of nodes`, { expected: 'a count such as 5' });
    return usual;
  }
  const count = readCount(tree, { atLeast: 1, atMost: MOST_NODES }, problems);
  if (count === null) return usual;
  const { roles, countedRole } = protocol;
  return roles === undefined || countedRole === undefined
    ? numbered(count, first)
    : named({ ...roles, [countedRole]: count }, protocol);
}

/** The servers of a scenario without the field `nodes`. `count` and `first` apply only to nodes without fixed roles. */
export function usualNodes(protocol: ProtocolDefinition, count = protocol.nodes, first = 1): readonly ServerPlan[] {
  const { roles, countedRole } = protocol;
  return countedRole === undefined || roles === undefined ? numbered(count, first) : named(roles, protocol);
}

function readCount(tree: Tree, { atLeast, atMost }: Bounds, problems: Problems): number | null {
  const count = readLeaf(tree, { kind: 'count', about: '', default: null, atLeast }, problems);
  if (typeof count !== 'number') return null;
  if (count <= atMost) return count;
  problems.error(tree.span, `${count} nodes are too many`, { expected: `at most ${atMost}` });
  return null;
}

function readCounts(map: MapTree, protocol: ProtocolDefinition, problems: Problems): Counts | null {
  const { roles, singleRoles = [], name } = protocol;
  if (roles === undefined) {
    problems.error(map.span, `${name} has no separate roles`, { expected: 'a count of nodes such as 5' });
    return null;
  }
  const counts = new Map(Object.entries(roles));
  let whole = true;
  for (const { key, keySpan, value } of map.entries) {
    if (!counts.has(key)) {
      whole = false;
      unknownName('role', key, keySpan, Object.keys(roles), problems);
      continue;
    }
    const bounds = { atLeast: (roles[key] ?? 0) > 0 ? 1 : 0, atMost: singleRoles.includes(key) ? 1 : MOST_NODES };
    const count = readCount(value, bounds, problems);
    if (count === null) whole = false;
    else counts.set(key, count);
  }
  if (counts.values().every((count) => count === 0)) {
    problems.error(map.span, 'there are no nodes', { expected: `a positive count for ${listed(Object.keys(roles))}` });
    return null;
  }
  return whole ? Object.fromEntries(counts) : null;
}

function numbered(count: number, first: number): readonly ServerPlan[] {
  return Array.from({ length: count }, (_, index) => ({ name: `n${index + first}`, role: null }));
}

function named(counts: Counts, protocol: ProtocolDefinition): readonly ServerPlan[] {
  return Object.entries(counts).flatMap(([role, count]) =>
    Array.from({ length: count }, (_, index) => ({ name: `${nodeName(role, protocol)}${index + 1}`, role })),
  );
}

/** Replicas are named `n1`, a view service is `view1`, and other nodes are named after their role. */
function nodeName(role: string, protocol: ProtocolDefinition): string {
  // The first node of the program s3 is s3-1, because the names of programs and their roles are also host names.
  if (!capabilitiesOf(protocol).isDeclared && /\d$/.test(role)) return `${role}-`;
  return role === 'replica' ? 'n' : role.replace(/-service$/, '');
}

/** Programs use the names of both roles and nodes as host names, so the roles `db` and `db1` would be ambiguous. */
export function checkNodeNames(
  tree: Tree,
  { protocol }: ProtocolChoice,
  servers: readonly ServerPlan[],
  problems: Problems,
): void {
  if (capabilitiesOf(protocol).isDeclared) return;
  for (const { name, role } of servers.filter(({ name }) => Object.hasOwn(protocol.roles ?? {}, name)))
    problems.error(tree.span, `'${name}' is both a role and a node of the role ${role}`, {
      suggestion: 'Rename one of the roles.',
    });
}
