import { expect } from 'vitest';
import { sampled, sized } from '../../size.ts';
import type { Experiment } from '../law.ts';
import { combinations, distinct, nodeNames, without } from '../model/collections.ts';
import { between, linkName, oneWay, reportedLinks } from '../model/link-names.ts';
import type { Fields } from '../model/scenario.ts';
import { meshWith, type Recording, simulate, sweep } from '../simulate.ts';
import { labelOf } from './readings.ts';

const TALKATIVE = {
  protocol: meshWith({ beat: '10ms' }),
  clients: { count: 2, rate: '600/s', arrivals: 'open', ask: 'any', retry: { attempts: 1 } },
  run: { for: '80ms', settle: '1ms' },
};

export const cutLaws: readonly Experiment[] = [
  {
    name: 'cuts-named-links',
    statement: 'A cut stops the messages on exactly the links that its entry describes, until it ends.',
    covers: ['partition', 'isolate', 'isolate.clients', 'block'],
    test() {
      for (const nodes of sized([5], [2, 3, 4, 5, 6, 7])) {
        for (const [fault, links] of casesOf(nodes)) {
          const run = runWith(nodes, [{ at: '15ms', for: '40ms', ...fault }]);
          const label = labelOf(nodes, fault);
          expect(usable(run.faults.flatMap(reportedLinks)), label).toEqual(usable(links));
          expectCut(run, links, 15_000, 55_000, label);
          expectCut(run, [], 55_000, 80_000, label);
        }
      }
    },
  },
  {
    name: 'cuts-overlap',
    statement: 'A link heals when the last fault that cuts it has ended.',
    test() {
      for (const [[one, first], [other, second]] of sampled(combinations(casesOf(5), casesOf(5)), 37)) {
        const run = runWith(5, [
          { at: '5ms', for: '40ms', ...one },
          { at: '25ms', for: '40ms', ...other },
        ]);
        const label = labelOf(one, other);
        expectCut(run, first, 5000, 25_000, label);
        expectCut(run, [...first, ...second], 25_000, 45_000, label);
        expectCut(run, second, 45_000, 65_000, label);
        expectCut(run, [], 65_000, 80_000, label);
      }
    },
  },
  {
    name: 'random-groups-are-disjoint',
    statement: 'The groups of a partition are disjoint and not empty, and a link has two different ends.',
    test() {
      const anyOne = { any: 1 };
      const linkCounts: [Fields, number][] = [
        [{ partition: [['any'], ['leader']] }, 2],
        [{ partition: [['leader'], ['any']] }, 2],
        [{ partition: [['any'], ['n1']] }, 2],
        [{ partition: [['any'], ['any']] }, 2],
        [{ partition: [['any', 'leader'], ['all']] }, 12],
        [{ partition: [['leader', 'any'], ['all']] }, 12],
        [{ partition: [['majority'], ['leader']] }, 6],
        [{ partition: [['leader'], ['majority']] }, 6],
        [{ partition: [['n2'], ['leader', 'n1']] }, 2],
        [{ partition: [['leader'], ['n2', 'n3']] }, 2],
        [{ block: { from: anyOne, to: anyOne } }, 1],
        [{ block: { from: anyOne, to: 'leader' } }, 1],
        [{ block: { from: 'leader', to: anyOne } }, 1],
        [{ block: { from: anyOne, to: 'n1' } }, 1],
        [{ block: { from: 'follower', to: 'follower' } }, 1],
      ];
      for (const [fault, count] of linkCounts) {
        const runs = sweep({ nodes: 5, faults: [{ at: '5ms', ...fault }] }, sized(12, 40));
        expect(distinct(runs.map(({ faults }) => faults[0]?.cut.length)), labelOf(fault)).toEqual([count]);
      }
    },
  },
];

/** With more than two servers, the last one is in no region. */
function regionsOf(nodes: number): { east: string[]; west: string[] } {
  const all = nodeNames(nodes);
  const half = Math.floor(nodes / 2);
  return { east: [...all.slice(0, half), 'c1'], west: all.slice(half, Math.max(2, nodes - 1)) };
}

/** Returns faults with the links that they must cut. The leader is n2. */
function casesOf(nodes: number): [Fields, string[]][] {
  const all = nodeNames(nodes);
  const { east, west } = regionsOf(nodes);
  const outsideEast = [...without(all, east), 'c2'];
  const alone = (...isolated: string[]) => isolated.flatMap((node) => between([node], without(all, [node])));
  return [
    [{ partition: [['n1'], ['n2']] }, between(['n1'], ['n2'])],
    [{ partition: [['n1'], ['rest']] }, alone('n1')],
    [{ partition: [['others'], ['n1']] }, alone('n1')],
    [{ partition: [['all'], ['leader']] }, alone('n2')],
    [{ partition: [['leader'], [{ all: 'follower' }]] }, alone('n2')],
    [
      {
        partition: [
          ['n1', 'c1'],
          ['all', 'c2'],
        ],
      },
      between(['n1', 'c1'], [...all.slice(1), 'c2']),
    ],
    [{ partition: all.map((node) => [node]) }, alone(...all)],
    [{ partition: [['east'], ['west']] }, between(east, west)],
    [{ partition: [['east'], ['rest']] }, between(east, without(all, east))],
    [{ isolate: 'n1' }, alone('n1')],
    [{ isolate: 'n1', clients: true }, [...alone('n1'), ...between(['n1'], ['c1', 'c2'])]],
    [{ isolate: ['n1', 'n2'] }, alone('n1', 'n2')],
    [{ isolate: 'all' }, alone(...all)],
    [{ isolate: 'c1' }, between(['c1'], all)],
    [{ isolate: 'east' }, between(east, outsideEast)],
    [{ isolate: { regionOf: 'n1' } }, between(east, outsideEast)],
    [{ isolate: ['east'] }, between(east, outsideEast)],
    [{ isolate: ['east', 'west'] }, between(east, west, without(outsideEast, west))],
    [{ isolate: 'east', clients: true }, between(east, outsideEast)],
    [{ block: { from: 'n1', to: 'n2' } }, oneWay(['n1'], ['n2'])],
    [{ block: { from: 'all', to: 'leader' } }, oneWay(all, ['n2'])],
    [{ block: { from: 'leader', to: 'all' } }, oneWay(['n2'], all)],
    [{ block: { from: 'all', to: 'all' } }, oneWay(all, all)],
    [{ block: { from: ['n1', 'n2'], to: ['n1', 'n2'] } }, between(['n1'], ['n2'])],
    [{ block: { from: 'all', to: 'c1' } }, oneWay(all, ['c1'])],
    [{ block: { from: 'east', to: 'west' } }, oneWay(east, west)],
  ];
}

function runWith(nodes: number, faults: readonly Fields[]): Recording {
  return simulate({ ...TALKATIVE, nodes, regions: regionsOf(nodes), faults });
}

/** Clients send nothing to each other. */
function usable(links: readonly string[]): string[] {
  return without(distinct(links), between(['c1'], ['c2']));
}

function expectCut(run: Recording, cut: readonly string[], fromUs: number, toUs: number, label: string): void {
  const linksWith = (kind: string) =>
    run
      .events(kind)
      .filter(({ timeUs }) => fromUs < timeUs && timeUs < toUs)
      .map(linkName);
  expect(without(linksWith('drop'), cut), label).toEqual([]);
  expect(
    linksWith('deliver').filter((link) => cut.includes(link)),
    label,
  ).toEqual([]);
}
