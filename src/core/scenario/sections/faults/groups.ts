import type { Groups, Target } from '../../../faults/fault.ts';
import { groupShapes } from '../../../faults/groups.ts';
import { block } from '../../../faults/verbs/cuts.ts';
import { wordsOf } from '../../../options/synonyms.ts';
import { onOneLine } from '../../fixes/apply.ts';
import { unknownName } from '../../text/section.ts';
import { described, type ListTree, type Tree, textOf, valueAt } from '../../text/tree.ts';
import { readTarget, type TargetContext, wholeRoleFor } from './target.ts';

type ShapeName = keyof typeof groupShapes;

const SHAPES = Object.keys(groupShapes) as readonly ShapeName[];
/** Keys and shapes with which a user asks for a cut in one direction. */
const DIRECTED: readonly string[] = ['from', 'to', 'oneway', 'asymmetric', 'unidirectional', 'direction'];
const NO_GROUPS: Groups = { kind: 'shape', shape: 'halves' };

/**
 * Reads the groups of a partition, given either as a list such as `[[n1, n2], [n3, n4, n5]]` or as the name of a
 * partition shape.
 */
export function readGroups(tree: Tree, context: TargetContext): Groups {
  const { problems } = context;
  const expected = `groups such as [[n1, n2], [n3, n4, n5]], or one of ${SHAPES.join(', ')}`;
  if (tree.kind === 'scalar' && typeof tree.value === 'string') {
    const shape = SHAPES.find((name) => name === tree.text);
    if (shape !== undefined) return { kind: 'shape', shape };
  }
  const oneWay = oneWayAdvice(tree, context);
  if (oneWay !== null) {
    problems.error(tree.span, 'a partition cuts links in both directions', { suggestion: oneWay });
    return NO_GROUPS;
  }
  if (tree.kind === 'scalar' && typeof tree.value === 'string') {
    unknownName('partition shape', tree.text, tree.span, SHAPES, problems);
    return NO_GROUPS;
  }
  if (tree.kind !== 'list') {
    problems.error(tree.span, `${described(tree)} is not a partition`, { expected });
    return NO_GROUPS;
  }
  if (tree.items.length < 2) {
    problems.error(tree.span, 'a partition needs at least two groups', { expected });
    return NO_GROUPS;
  }
  const groups = tree.items.map((item) => readGroup(item, { ...context, isInGroup: true }));
  checkOnce(tree.items, context);
  warnOfLoners(tree, context);
  warnOfLeftOut(tree, groups.flat(), context);
  return { kind: 'groups', groups };
}

/** Returns the fault to write instead if the value of a partition has a direction, and otherwise null. */
function oneWayAdvice(tree: Tree, { topology }: TargetContext): string | null {
  const keys = tree.kind === 'map' ? tree.entries.map(({ key }) => key) : [];
  const written = [textOf(tree) ?? '', ...keys].map((each) => wordsOf(each).join(''));
  if (!written.some((each) => DIRECTED.includes(each))) return null;
  const end = (key: string, example: string) => {
    const value = tree.kind === 'map' ? valueAt(tree, key) : null;
    const target = value === null ? example : onOneLine(value);
    return (topology && wholeRoleFor(target, topology)) ?? target;
  };
  const link = `{ from: ${end('from', 'all')}, to: ${end('to', topology?.servers[0]?.name ?? 'n1')} }`;
  return `To cut one direction, write '${block.verb}: ${link}'.`;
}

function readGroup(tree: Tree, context: TargetContext): readonly Target[] {
  if (tree.kind !== 'list') return [readTarget(tree, context)];
  if (tree.items.length === 0) context.problems.error(tree.span, 'this group is empty');
  return tree.items.map((item) => readTarget(item, context));
}

/**
 * Warns about `[n1, n2]`, which looks like one group but defines two single-node groups. All other nodes can still
 * reach both nodes.
 */
function warnOfLoners(tree: ListTree, { problems, topology }: TargetContext): void {
  const names = tree.items.flatMap((item) => (item.kind === 'scalar' && /\d$/.test(item.text) ? item.text : []));
  if (names.length < tree.items.length || topology === null || topology.servers.length <= names.length) return;
  const message = 'these nodes are partitioned only from each other, because unlisted nodes stay connected';
  const suggestion = `To partition them from all other nodes, write [[${names.join(', ')}], [all]].`;
  problems.warning(tree.span, message, { suggestion });
}

/** Warns if `all` looks like the rest of the cluster, but leaves a server such as a view service in no group. */
function warnOfLeftOut(tree: ListTree, targets: readonly Target[], { problems, topology }: TargetContext): void {
  const among = targets.flatMap((target) => (target.kind === 'all' && target.among) || [])[0];
  if (topology === null || among === undefined) return;
  const isListed = (name: string) => {
    const { role } = topology.servers.find((server) => server.name === name)!;
    return targets.some((target) => {
      if (target.kind === 'node') return target.name === name;
      if (target.kind === 'region') return topology.regions[target.region]!.includes(name);
      if (target.kind === 'all' || target.kind === 'any') return target.of === role || 'isEveryServer' in target;
      return target.kind === 'party' || (target.kind === 'role' && target.role === role);
    });
  };
  const left = among.without.filter((name) => !isListed(name));
  if (left.length === 0) return;
  const message = `'all' selects only the ${among.role}s, so every group can still reach ${left.join(', ')}`;
  const suggestion = `Write 'all-servers' to include every server, or '{ all: ${among.role} }' if you mean this.`;
  problems.warning(tree.span, message, { suggestion });
}

/** Checks that no node is listed in two groups, because such a node would be partitioned from itself. */
function checkOnce(groups: readonly Tree[], { problems }: TargetContext): void {
  const seen = new Set<string>();
  const members = groups.flatMap((group) => (group.kind === 'list' ? group.items : [group]));
  for (const member of members) {
    if (member.kind !== 'scalar' || !/\d$/.test(member.text)) continue;
    if (seen.has(member.text)) problems.error(member.span, `'${member.text}' is in this partition twice`);
    seen.add(member.text);
  }
}
