import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Groups, Target } from '../../../src/core/faults/fault.ts';
import { cutBy, type Pair } from '../../../src/core/faults/groups.ts';
import { cutOff } from '../../../src/core/faults/verbs/cuts.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { followers, id, ids } from './target-context.ts';

type Shape = Extract<Groups, { kind: 'shape' }>['shape'];

/** Returns the nodes that each node can reach, including itself. */
function reachable(nodes: number, cut: readonly Pair[]): NodeId[][] {
  const isCut = new Set(cut.map(([from, to]) => `${from}-${to}`));
  return ids(...Array(nodes).keys()).map((node) =>
    ids(...Array(nodes).keys()).filter((other) => !isCut.has(`${node}-${other}`) && !isCut.has(`${other}-${node}`)),
  );
}

async function shapes(
  shape: Shape,
  check: (reach: NodeId[][], nodes: number, cut: readonly Pair[]) => void,
): Promise<void> {
  await fc.assert(
    fc.property(fc.integer({ min: 3, max: 7 }), fc.integer(), (nodes, seed) => {
      const cut = cutBy(followers(nodes, `${seed}`), { kind: 'shape', shape });
      expect(cut.every(([from, to]) => from !== to)).toBe(true);
      // Each link must be cut exactly once per direction, because overlapping cuts are counted.
      const names = cut.map(([from, to]) => `${from}-${to}`);
      expect(new Set(names).size).toBe(names.length);
      expect(cut.every(([from, to]) => names.includes(`${to}-${from}`))).toBe(true);
      check(reachable(nodes, cut), nodes, cut);
    }),
  );
}

/** Returns the groups of a partition in which each node reaches exactly its own group. */
function groupsOf(reach: readonly NodeId[][]): string[] {
  for (const group of reach) for (const member of group) expect(reach[member]).toEqual(group);
  return [...new Set(reach.map(String))];
}

function sizes(reach: readonly NodeId[][]): number[] {
  return groupsOf(reach)
    .map((group) => group.split(',').length)
    .sort((a, b) => a - b);
}

describe('partition shapes', () => {
  it('halves: two groups, as equal as possible', async () => {
    await shapes('halves', (reach, nodes) =>
      expect(sizes(reach)).toEqual([Math.floor(nodes / 2), Math.ceil(nodes / 2)]),
    );
  });

  it('majority-minority: a majority and the rest', async () => {
    await shapes('majority-minority', (reach, nodes) => {
      const minority = Math.floor((nodes - 1) / 2);
      expect(sizes(reach)).toEqual([minority, nodes - minority]);
    });
  });

  it('put a coordinator or view service on one of the sides', () => {
    const sides = new Set<string>();
    for (const shape of ['halves', 'majority-minority', 'random'] as const) {
      for (let seed = 0; seed < 20; seed += 1) {
        const context = followers(4, `${shape} ${seed}`);
        const cut = cutBy({ ...context, members: ids(0, 1, 2), others: ids(3) }, { kind: 'shape', shape });
        const groups = groupsOf(reachable(4, cut));
        expect(groups).toHaveLength(2);
        sides.add(`${shape} ${groups.find((group) => group.includes('3'))!.split(',').length}`);
      }
    }
    expect(sides.size).toBeGreaterThan(5);
  });

  it('random: two groups, neither empty', async () => {
    await shapes('random', (reach) => expect(sizes(reach)).toHaveLength(2));
  });

  it('random: of every size', () => {
    const seen = new Set<string>();
    for (let seed = 0; seed < 200; seed += 1) {
      const cut = cutBy(followers(5, `${seed}`), { kind: 'shape', shape: 'random' });
      seen.add(String(sizes(reachable(5, cut))));
    }
    expect(seen).toEqual(new Set(['1,4', '2,3']));
  });

  it('bridge: two halves connected only through one node', async () => {
    await shapes('bridge', (reach, nodes, cut) => {
      const bridges = reach.filter((seen) => seen.length === nodes);
      expect(bridges).toHaveLength(1);
      const bridge = reach.findIndex((seen) => seen.length === nodes);
      const halves = new Set(reach.map((seen) => String(seen.filter((node) => node !== bridge))));
      halves.delete(String(ids(...Array(nodes).keys()).filter((node) => node !== bridge)));
      const inHalves = [...halves].map((half) => half.split(',').length).sort((a, b) => a - b);
      expect(inHalves).toEqual([Math.floor((nodes - 1) / 2), Math.ceil((nodes - 1) / 2)]);
      expect(cut.some(([from]) => from === bridge)).toBe(false);
    });
  });

  it('majorities-ring: every node sees a different majority', async () => {
    await shapes('majorities-ring', (reach, nodes, cut) => {
      expect(cut.length).toBeGreaterThan(0);
      for (const seen of reach) expect(seen.length).toBeGreaterThan(nodes / 2);
      expect(new Set(reach.map(String)).size).toBe(nodes);
    });
  });

  it('produce different groups for different seeds', () => {
    for (const shape of ['halves', 'majority-minority', 'majorities-ring', 'bridge', 'random'] as const) {
      const drawn = new Set<string>();
      for (let seed = 0; seed < 50; seed += 1) {
        drawn.add(String(reachable(5, cutBy(followers(5, `${seed}`), { kind: 'shape', shape }))));
      }
      expect(drawn.size).toBeGreaterThan(3);
    }
  });
});

describe('named groups', () => {
  const group = (...names: readonly string[]): Target[] => names.map((name) => ({ kind: 'node', name }));

  it('are cut from each other, and unlisted nodes stay connected', () => {
    const groups: Groups = { kind: 'groups', groups: [group('n1', 'n2'), group('n3'), group('n4')] };
    const reach = reachable(5, cutBy(followers(5), groups));
    expect(reach).toEqual([ids(0, 1, 4), ids(0, 1, 4), ids(2, 4), ids(3, 4), ids(0, 1, 2, 3, 4)]);
  });

  it('delay the fault if one of them names a vacant role', () => {
    const groups: Groups = { kind: 'groups', groups: [[{ kind: 'role', role: 'leader' }], group('n2')] };
    expect(cutBy(followers(3), groups)).toEqual([]);
  });
});

describe('isolating nodes', () => {
  it('also cuts the isolated nodes from each other', () => {
    const reach = reachable(4, cutOff(ids(0, 1), ids(0, 1, 2, 3)));
    expect(reach).toEqual([ids(0), ids(1), ids(2, 3), ids(2, 3)]);
  });

  it('counts each link once', () => {
    const cut = cutOff([id(0), id(1)], ids(0, 1, 2));
    expect(new Set(cut.map(String)).size).toBe(cut.length);
    expect(cut).toHaveLength(6);
  });
});
