import type { NodeId } from '../../sim/message.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { defineFault } from '../definition.ts';
import type { FaultEntry, Target } from '../fault.ts';
import { basicShapes, linkKey, type Pair } from '../groups.ts';
import { type Hit, hitBy } from '../hit.ts';
import { allNodes, regionsOf, resolveTarget, type TargetContext } from '../targets.ts';

/**
 * The definition shared by faults that cut links. Messages in flight are also dropped, because the link is checked
 * again on arrival.
 */
const cutting = {
  clients: true,
  momentary: false,
  cutsLinks: true,
  start(simulation: Simulation, { cut }: Hit) {
    for (const [from, to] of cut) simulation.block(from, to);
  },
  end(simulation: Simulation, { cut }: Hit) {
    for (const [from, to] of cut) simulation.unblock(from, to);
  },
} as const;

export const partition = defineFault({
  ...cutting,
  verb: 'partition',
  explored: 'always',
  about:
    'Links between the groups are cut in both directions; `block` cuts one direction. Unlisted nodes stay connected. `rest` or `others` stands for every server that no other group has.',
  example: '{ at: 2s, partition: [[n1, n2], [n3, n4, n5]], for: 4s }',
  subject: 'groups',
  modifiers: {},
  drawn: {
    timed: 2,
    aimed: 0,
    entry: (draws, { servers }) => ({
      partition: servers.length < 4 ? 'majority-minority' : draws.pick(basicShapes),
    }),
  },
  usually: '{ partition: majority-minority, every: 5s, for: 200ms..2s, max: 1 }',
});

/** A partition between named nodes that a user starts by hand. */
export function partitionOf(sides: readonly (readonly string[])[]): FaultEntry {
  const groups = sides.map((names) => names.map((name): Target => ({ kind: 'node', name })));
  return {
    path: 'by hand',
    verb: partition.verb,
    subject: { kind: 'groups', groups: { kind: 'groups', groups } },
    modifiers: {},
    timing: { kind: 'drawn' },
    lasts: null,
  };
}

export const isolate = defineFault({
  ...cutting,
  verb: 'isolate',
  explored: 'always',
  noun: 'isolation',
  about:
    'The target is cut off from all other nodes. Several targets are isolated individually, but a region is isolated as a whole, with its clients.',
  example: '{ at: 2s, isolate: leader, for: 4s }',
  subject: 'target',
  modifiers: { clients: { kind: 'flag', about: 'also cuts the links to clients', default: false } },
  drawn: { timed: 2, aimed: 4, entry: (_draws, { target }) => ({ isolate: target }) },
  usually: '{ isolate: any, every: 5s, for: 200ms..2s, keep: majority }',
  atWorst: ({ leaderRoles }) =>
    leaderRoles.map((leaderRole) => `{ isolate: ${leaderRole}, every: 3s, for: 100ms..1s, keep: majority, max: 1 }`),
  hit(context, { subject, modifiers }) {
    const { servers, clients } = context.world;
    const target = hitBy(context, subject);
    const others = modifiers.clients === true ? allNodes({ servers, clients }) : servers;
    if (target === null) return null;
    const regions = regionsIn(subject.target, context, target.nodes).map(
      (region) => resolveTarget(context, region) ?? [],
    );
    const alone = target.nodes.filter((node) => !regions.some((region) => region.includes(node)));
    const borders = regions.flatMap((region) => cutAround(region, allNodes({ servers, clients })));
    return { ...target, cut: withoutCopies([...cutOff(alone, others), ...borders]) };
  },
});

export const block = defineFault({
  ...cutting,
  verb: 'block',
  explored: 'always',
  about: 'Links are cut in one direction only.',
  example: '{ at: 2s, block: { from: n1, to: n2 }, for: 4s }',
  subject: 'link',
  modifiers: {},
  drawn: { timed: 2, aimed: 0, entry: () => ({ block: { from: { any: 1 }, to: { any: 1 } } }) },
  usually: '{ block: { from: { any: 1 }, to: { any: 1 } }, every: 3s, for: 200ms..2s, max: 2 }',
});

/** @param hit the nodes to which the target was resolved; resolving it again could draw other nodes */
function regionsIn(target: Target, context: TargetContext, hit: readonly NodeId[]): readonly Target[] {
  if (target.kind === 'list') return target.targets.flatMap((each) => regionsIn(each, context, hit));
  if (target.kind === 'region-of') {
    return regionsOf(context.world, target, hit).filter((region) =>
      resolveTarget(context, region)?.every((node) => hit.includes(node)),
    );
  }
  return target.kind === 'region' ? [target] : [];
}

/** Returns all links, in both directions, between the nodes in `inside` and all other nodes. */
function cutAround(inside: readonly NodeId[], everybody: readonly NodeId[]): readonly Pair[] {
  const outside = everybody.filter((node) => !inside.includes(node));
  return inside.flatMap((node) =>
    outside.flatMap((other): Pair[] => [
      [node, other],
      [other, node],
    ]),
  );
}

function withoutCopies(pairs: readonly Pair[]): readonly Pair[] {
  return [...new Map(pairs.map((pair) => [linkKey(...pair), pair])).values()];
}

/** Isolates each of the nodes individually, in both directions. */
export function cutOff(nodes: readonly NodeId[], others: readonly NodeId[]): readonly Pair[] {
  return withoutCopies(nodes.flatMap((node) => cutAround([node], others)));
}
