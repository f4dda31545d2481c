import { expect } from 'vitest';
import { sized } from '../../size.ts';
import type { Experiment } from '../law.ts';
import { combinations, distinct, neighbours, nodeNames, without } from '../model/collections.ts';
import type { Fields } from '../model/scenario.ts';
import { LATE_LEADER_US } from '../probes/constants.ts';
import { meshWith, simulate, sweep } from '../simulate.ts';
import { durationOf, labelOf, startsOf } from './readings.ts';
import { expectEven } from './statistics.ts';

const CRASH_OF_N1 = { at: '1ms', crash: 'n1' };
const PAUSE_OF_N1 = { at: '1ms', pause: 'n1' };

export const targetLaws: readonly Experiment[] = [
  {
    name: 'selector-has-its-count',
    statement: 'A selector chooses its number of different nodes, and `any` and roles choose only live ones.',
    test() {
      for (const [nodes, earlier] of combinations(sized([4], [2, 3, 4, 5, 6, 7]), [[], [CRASH_OF_N1], [PAUSE_OF_N1]])) {
        const all = nodeNames(nodes);
        for (const { target, count, pool } of selectorsOf(all, all.slice(earlier.length))) {
          for (const chosen of choicesOf(target, { nodes }, sized(5, 10), earlier)) {
            const label = labelOf(nodes, earlier, target);
            expect(distinct(chosen), label).toHaveLength(count);
            expect(without(chosen, pool), label).toEqual([]);
          }
        }
      }
    },
  },
  {
    name: 'selector-is-fair',
    statement: 'A selector is equally likely to choose each of its candidates.',
    test() {
      const all = nodeNames(5);
      for (const { target, count, pool } of selectorsOf(all, all)) {
        if (Array.isArray(target) || count === pool.length) continue;
        expectEven(choicesOf(target, { nodes: 5 }, sized(100, 400)).flat(), pool, labelOf(target));
      }
    },
  },
  {
    name: 'leader-has-highest-epoch',
    statement: '`leader` selects the live leader with the highest epoch.',
    test() {
      const protocol = meshWith({ leaders: 'two' });
      expect(distinct(choicesOf('leader', { protocol }, 8).flat())).toEqual(['n1']);
      expect(distinct(choicesOf('leader', { protocol }, 8, [CRASH_OF_N1]).flat())).toEqual(['n2']);
    },
  },
  {
    name: 'fault-waits-for-role',
    statement: 'A fault waits until a node holds its role, and then lasts for its whole duration.',
    test() {
      const faults = [{ at: '5ms', crash: 'leader', for: '10ms' }];
      const faultsWith = (leaders: string) => simulate({ protocol: meshWith({ leaders }), faults }).faults;
      expect(faultsWith('none')).toEqual([]);
      expect(faultsWith('late')).toMatchObject([{ timeUs: LATE_LEADER_US, endUs: LATE_LEADER_US + 10_000 }]);
    },
  },
  {
    name: 'selector-omits-helpers',
    statement: 'As the target of a fault on nodes, only `all-servers` selects a coordinator or a view service.',
    test() {
      const helpers = Object.entries({ 'two-phase-commit': 'coordinator1', 'primary-backup': 'view1' });
      const targets = ['any', { any: 2 }, 'all', 'all-members', 'minority', 'majority', 'all-servers'];
      for (const [[protocol, helper], target] of combinations(helpers, targets)) {
        for (const chosen of choicesOf(target, { protocol, nodes: 3 }, 12)) {
          expect(chosen.includes(helper), labelOf(protocol, target)).toBe(target === 'all-servers');
        }
      }
    },
  },
  {
    name: 'draws-are-independent',
    statement: "A fault's target, time and duration say nothing about each other, another entry or the next seed.",
    test() {
      const entry = { at: '1..30ms', slow: 'any', by: '2x', for: '1..30ms' };
      const runs = sweep({ faults: [entry, entry] }, sized(200, 600));
      const pairs = runs.map((run) => [startsOf(run, 0)[0]!, startsOf(run, 1)[0]!] as const);
      const firsts = pairs.map(([first]) => first);
      const half = (us: number) => (us < 15_500 ? 'low' : 'high');
      for (const faults of [pairs, neighbours(firsts)]) {
        expectIndependent(
          faults.map((pair) => pair.map(({ nodes }) => nodes[0]!)),
          nodeNames(3),
        );
        expectIndependent(
          faults.map((pair) => pair.map(({ timeUs }) => half(timeUs))),
          ['low', 'high'],
        );
      }
      expectIndependent(
        firsts.map((fault) => [half(fault.timeUs), half(durationOf(fault))]),
        ['low', 'high'],
      );
    },
  },
];

/** Returns the selectors that can be satisfied. The leader is n2. */
function selectorsOf(all: string[], live: string[]): { target: unknown; count: number; pool: string[] }[] {
  const followers = without(live, ['n2']);
  const majority = Math.floor(all.length / 2) + 1;
  const selectors = [
    { target: 'any', count: 1, pool: live },
    { target: { any: 2 }, count: 2, pool: live },
    { target: 'follower', count: 1, pool: followers },
    { target: { any: 2, of: 'follower' }, count: 2, pool: followers },
    { target: { all: 'follower' }, count: followers.length, pool: followers },
    { target: 'all', count: all.length, pool: all },
    { target: 'minority', count: all.length - majority, pool: all },
    { target: 'majority', count: majority, pool: all },
    { target: 'leader', count: 1, pool: ['n2'] },
    { target: ['leader', 'any'], count: 2, pool: live },
    { target: ['any', 'leader'], count: 2, pool: live },
    { target: ['any', 'n2'], count: 2, pool: live },
    { target: ['any', 'any'], count: 2, pool: live },
    { target: ['follower', 'follower'], count: 2, pool: followers },
    { target: ['leader', 'majority'], count: majority + 1, pool: all },
  ];
  return selectors.filter(({ count, pool }) => count > 0 && count <= pool.length);
}

/** Returns the nodes that a target selects in each seed. */
function choicesOf(target: unknown, fields: Fields, seeds: number, earlier: readonly Fields[] = []): string[][] {
  const faults = [{ at: '5ms', crash: target }, ...earlier];
  const runs = sweep({ ...fields, faults, run: { for: '10ms', settle: '1ms' } }, seeds);
  return runs.map((run) => startsOf(run, 0).flatMap(({ nodes }) => nodes));
}

function expectIndependent(pairs: readonly string[][], values: readonly string[]): void {
  expectEven(pairs.map(String), combinations(values, values).map(String));
}
