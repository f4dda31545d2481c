import type { NodeId } from '../sim/message.ts';
import type { FaultSubject, Target } from './fault.ts';
import { cutBy, linksFrom, type Pair } from './groups.ts';
import { nodeNamed, resolveTarget, type TargetContext } from './targets.ts';

/** The nodes and directed links that a fault affects. */
export interface Hit {
  readonly nodes: readonly NodeId[];
  readonly cut: readonly Pair[];
}

/** Resolves the subject of a fault. Returns null if nothing matches, as when no node holds the role. */
export function hitBy(context: TargetContext, subject: FaultSubject): Hit | null {
  switch (subject.kind) {
    case 'target': {
      const nodes = resolveTarget(context, subject.target);
      return nodes && { nodes, cut: [] };
    }
    case 'groups':
      return touching(cutBy(context, subject.groups));
    case 'link':
      return touching(linksBetween(context, subject));
    case 'membership':
      if (subject.target !== undefined) return hitBy(context, { kind: 'target', target: subject.target });
      return { nodes: [nodeNamed(context.world, subject.node)], cut: [] };
    case 'message':
    case 'all':
      return { nodes: [], cut: [] };
  }
}

/** Returns the given links together with their endpoint nodes. */
function touching(cut: readonly Pair[]): Hit | null {
  if (cut.length === 0) return null;
  const nodes = new Set<NodeId>();
  for (const [from, to] of cut) nodes.add(from).add(to);
  return { nodes: [...nodes].sort((a, b) => a - b), cut };
}

function linksBetween(context: TargetContext, { from, to }: Extract<FaultSubject, { kind: 'link' }>): readonly Pair[] {
  const fromIsDrawnLast = from.kind === 'any' && to.kind !== 'any';
  const ends = drawEnds(context, fromIsDrawnLast ? [to, from] : [from, to]);
  if (ends === null) return [];
  const [senders, receivers] = fromIsDrawnLast ? [ends[1], ends[0]] : ends;
  return linksFrom(senders, receivers);
}

type Ends = readonly NodeId[];

/**
 * Resolves both endpoints of a link. If possible, a randomly chosen endpoint is a different node from the other
 * endpoint.
 */
function drawEnds(context: TargetContext, [one, other]: readonly [Target, Target]): readonly [Ends, Ends] | null {
  const first = resolveTarget(context, one);
  if (first === null) return null;
  const second = resolveTarget({ ...context, taken: first }, other) ?? resolveTarget(context, other);
  return second && [first, second];
}
