import type { NodeId } from '../sim/message.ts';
import { drawIndex, drawSome } from '../sim/random/random.ts';
import type { GroupShape, Groups } from './fault.ts';
import { resolveGroups, type TargetContext } from './targets.ts';

/** A directed pair of nodes. */
export type Pair = readonly [from: NodeId, to: NodeId];

/** More than the number of nodes and clients in any scenario. */
const MOST_NODES = 2 ** 20;

/** Returns a number that identifies a directed link. */
export function linkKey(from: NodeId, to: NodeId): number {
  return from * MOST_NODES + to;
}

/** The links from one set of nodes to another, excluding links from a node to itself. */
export function linksFrom(senders: readonly NodeId[], receivers: readonly NodeId[]): readonly Pair[] {
  const links: Pair[] = [];
  for (const from of senders) for (const to of receivers) if (from !== to) links.push([from, to]);
  return links;
}

interface Shape {
  readonly about: string;
  /** The links to cut. `shuffled` lists the members in random order. */
  readonly cut: (context: TargetContext, shuffled: readonly NodeId[]) => readonly Pair[];
}

/** Named partition shapes. Nodes are assigned to groups at random when the fault starts. */
export const groupShapes = {
  halves: {
    about: 'two random groups of equal size, or as equal as possible',
    cut: (context, shuffled) => split(context, shuffled, Math.floor(shuffled.length / 2)),
  },
  'majority-minority': {
    about: 'a random majority on one side and the remaining nodes on the other',
    cut: (context, shuffled) => split(context, shuffled, Math.floor((shuffled.length - 1) / 2)),
  },
  'majorities-ring': {
    about: 'every node reaches a majority, and no two nodes reach the same majority',
    cut: (_, shuffled) => ring(shuffled),
  },
  bridge: {
    about: 'two halves that are cut off from each other, and one node that reaches both',
    cut: (_, shuffled) => {
      const half = Math.floor(shuffled.length / 2);
      return between([shuffled.slice(1, 1 + half), shuffled.slice(1 + half)]);
    },
  },
  random: {
    about: 'two random groups of any size',
    cut: (context, shuffled) =>
      split(context, shuffled, 1 + drawIndex(context.random, Math.max(1, shuffled.length - 1))),
  },
  jepsen: {
    about:
      "one of Jepsen's four partitions, chosen at random: one node, less than a third of the nodes, `halves` or `majorities-ring`. A small cluster skips any partition that would cut no link",
    cut: (context, shuffled) => {
      const { length } = shuffled;
      const sizes = [1, Math.floor((length - 1) / 3), Math.floor(length / 2)].filter((each) => each > 0);
      const size = sizes[drawIndex(context.random, sizes.length + (length > 2 ? 1 : 0))];
      if (size !== undefined) return split(context, shuffled, size);
      // In Jepsen's ring of three, each node loses the messages of its successor.
      return length === 3 ? shuffled.map((node, index) => [shuffled[(index + 1) % 3]!, node]) : ring(shuffled);
    },
  },
} as const satisfies Readonly<Record<GroupShape, Shape>>;

/** The shapes that the fuzzer draws from. `jepsen` is left out, because it is itself a random choice of shapes. */
export const basicShapes = Object.keys(groupShapes).filter((name) => name !== 'jepsen');

/**
 * Returns the links between the groups of a partition. The result is empty if a group names a role that no node holds.
 */
export function cutBy(context: TargetContext, groups: Groups): readonly Pair[] {
  if (groups.kind === 'groups') return between(resolveGroups(context, groups.groups) ?? []);
  const { members, random } = context;
  return groupShapes[groups.shape].cut(context, drawSome(random, members, members.length));
}

/** All links between nodes of different groups, in both directions. */
function between(groups: readonly (readonly NodeId[])[]): readonly Pair[] {
  return groups.flatMap((group, index) => groups.toSpliced(index, 1).flatMap((other) => linksFrom(group, other)));
}

/**
 * Servers that have a separate fixed role, such as a coordinator or view service, are assigned to a random side of the
 * partition.
 */
function split({ others, random }: TargetContext, shuffled: readonly NodeId[], first: number): readonly Pair[] {
  const sides = [shuffled.slice(0, first), shuffled.slice(first)];
  const sideOf = new Map(others.map((node) => [node, drawIndex(random, sides.length)]));
  return between(sides.map((side, index) => [...side, ...others.filter((node) => sideOf.get(node) === index)]));
}

/**
 * Arranges the nodes in a ring, in which each node can reach only its nearest neighbours and so sees a different
 * majority.
 */
function ring(circle: readonly NodeId[]): readonly Pair[] {
  // A ring of three is fully connected, so it is opened into a chain whose ends cannot reach each other.
  if (circle.length === 3) return between([circle.slice(0, 1), circle.slice(2)]);
  const reach = Math.floor((Math.floor(circle.length / 2) + 1) / 2);
  return circle.flatMap((from, a) =>
    circle.filter((_, b) => distance(a, b, circle.length) > reach).map((to): Pair => [from, to]),
  );
}

function distance(a: number, b: number, size: number): number {
  const around = Math.abs(a - b);
  return Math.min(around, size - around);
}
