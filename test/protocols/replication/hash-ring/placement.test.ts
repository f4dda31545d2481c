import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import {
  type PlacementOptions,
  placementOf,
  rangeOf,
} from '../../../../src/protocols/replication/hash-ring/placement.ts';

const RANGES = 64;
const nodes = (...ids: readonly number[]) => ids as readonly NodeId[];

/** Returns the distinct replicas of each range. */
function holders(placement: PlacementOptions['placement'], among: readonly NodeId[], salt: number): readonly string[] {
  const nodesOf = placementOf({ placement, virtualNodes: 4, ranges: RANGES }, among, salt);
  return Array.from({ length: RANGES }, (_, range) => [...new Set(nodesOf(range))].join());
}

describe.each(['ring', 'rendezvous', 'modulo'] as const)('placement by %s', (placement) => {
  it('includes every node in the preference list of every range', () => {
    for (const list of holders(placement, nodes(0, 1, 2, 7), 1))
      expect(list.split(',').sort()).toEqual(['0', '1', '2', '7']);
  });
});

describe.each(['ring', 'rendezvous'] as const)('placement by %s', (placement) => {
  it('preserves the order of the other nodes when one joins or leaves', () => {
    for (let salt = 0; salt < 20; salt += 1) {
      const all = holders(placement, nodes(0, 1, 2, 3, 4), salt);
      const without = all.map((list) =>
        list
          .split(',')
          .filter((node) => node !== '3')
          .join(),
      );
      expect(holders(placement, nodes(0, 1, 2, 4), salt)).toEqual(without);
    }
  });

  it('depends on the salt but not on the order of the nodes', () => {
    expect(holders(placement, nodes(0, 1, 2), 1)).not.toEqual(holders(placement, nodes(0, 1, 2), 2));
    expect(holders(placement, nodes(2, 0, 1), 1)).toEqual(holders(placement, nodes(0, 1, 2), 1));
  });
});

describe('keys', () => {
  it('cover every range and stay within bounds', () => {
    const ranges = new Set(Array.from({ length: 1000 }, (_, key) => rangeOf(`x${key}`, 16)));
    expect([...ranges].sort((a, b) => a - b)).toEqual(Array.from({ length: 16 }, (_, range) => range));
  });
});
