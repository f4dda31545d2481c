import { firstIndex } from '../../../core/base/collections/sorted.ts';
import { hashOf } from '../../../core/sim/hash.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { HashRingOptions } from './options.ts';

/** The exclusive upper bound of hash values. */
const HASH_SPACE = 2 ** 53;

export type PlacementOptions = Pick<HashRingOptions, 'placement' | 'virtualNodes' | 'ranges'>;

/** Yields the nodes for a range in preference order. A node may appear more than once because of virtual nodes. */
export type Placement = (range: number) => Iterable<NodeId>;

/** Returns the index of the range that contains a key. */
export function rangeOf(key: string, ranges: number): number {
  return Math.floor((hashOf(key) / HASH_SPACE) * ranges);
}

/** @param salt makes node hashes differ between clusters */
export function placementOf(options: PlacementOptions, nodes: readonly NodeId[], salt: number): Placement {
  switch (options.placement) {
    case 'ring':
      return onRing(options, nodes, salt);
    case 'modulo':
      return (range) => nodes.map((_, place) => nodes[(range + place) % nodes.length]!);
    case 'rendezvous':
      return (range) => byHash(nodes, (node) => hashOf(`${salt} ${range} ${node}`));
  }
}

/**
 * Walks the ring clockwise from the end of a range (Karger et al. 1997; for fixed ranges, DeCandia et al. 2007, section
 * 6.2).
 */
function onRing({ virtualNodes, ranges }: PlacementOptions, nodes: readonly NodeId[], salt: number): Placement {
  const places = nodes.flatMap((node) =>
    Array.from({ length: virtualNodes }, (_, place) => ({ node, at: hashOf(`${salt} ${node} ${place}`) })),
  );
  places.sort((a, b) => a.at - b.at || a.node - b.node);
  return function* clockwise(range) {
    const first = firstFrom(places, ((range + 1) / ranges) * HASH_SPACE);
    for (let step = 0; step < places.length; step += 1) yield places[(first + step) % places.length]!.node;
  };
}

function firstFrom(places: readonly { readonly at: number }[], position: number): number {
  return firstIndex(places.length, (index) => places[index]!.at >= position);
}

function byHash(nodes: readonly NodeId[], hash: (node: NodeId) => number): readonly NodeId[] {
  const scored = nodes.map((node) => ({ node, score: hash(node) }));
  return scored.sort((a, b) => b.score - a.score || a.node - b.node).map(({ node }) => node);
}
