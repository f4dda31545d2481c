import { expect } from 'vitest';
import { sampled, sized } from '../../size.ts';
import type { Experiment } from '../law.ts';
import { combinations, distinct, groupBy, neighbours, nodeNames } from '../model/collections.ts';
import { linkName, reportedLinks } from '../model/link-names.ts';
import type { Fields } from '../model/scenario.ts';
import type { TraceEvent } from '../model/trace.ts';
import { meshWith, type Recording, sweep } from '../simulate.ts';
import { durationOf, gapsOf, labelOf, timesOf } from './readings.ts';
import { expectCount, expectDistribution, expectEven, expectFraction, exponential, uniform } from './statistics.ts';

const SETTLE_US = 1_000_000;
const SLOW = { slow: 'any', by: '2x', for: '1ms' };

const DISABLING: readonly Fields[] = [
  ...['crash', 'pause', 'kill', 'stop', 'restore', 'isolate'].map((verb) => ({ [verb]: 'any' })),
  { crash: { any: 2 } },
  { deploy: 'any', down: '30ms' },
  { isolate: { regionOf: 'any' } },
  { partition: 'majority-minority' },
  { partition: 'halves' },
  { partition: [['any'], ['rest']] },
];

export const nemesisLaws: readonly Experiment[] = [
  {
    name: 'every-is-exponential',
    statement: '`every` gives exponential intervals, and each fault draws its own duration and target.',
    covers: ['nemesis.every', 'nemesis.for'],
    test() {
      const runs = faultsOf({ every: '10ms', for: '2..8ms' }, sized(10, 30));
      const complete = runs.flat().filter(({ endUs }) => endUs < SETTLE_US);
      expectDistribution(runs.flatMap(gapsOf), exponential(10_000));
      expectDistribution(complete.map(durationOf), uniform(2000, 8000));
      expectEven(
        complete.flatMap(({ nodes }) => nodes),
        nodeNames(3),
      );
    },
  },
  {
    name: 'between-limits-starts',
    statement: 'Faults start only within `between`, and have their usual rate there.',
    covers: ['nemesis.between'],
    test() {
      const times = faultsOf({ every: '10ms', between: ['300ms', '600ms'] }, 20).flatMap(timesOf);
      expectCount(times.length, 20 * 30);
      expect(times.filter((timeUs) => timeUs < 300_000 || timeUs > 600_000)).toEqual([]);
    },
  },
  {
    name: 'gap-follows-each-fault',
    statement: 'With `gap`, the first fault starts at once, and each later one a gap after its predecessor has ended.',
    covers: ['nemesis.gap'],
    test() {
      const runs = faultsOf({ gap: '5..15ms', for: '2..8ms' }, sized(8, 20));
      const gaps = runs.flatMap(neighbours).map(([earlier, later]) => later.timeUs - earlier.endUs);
      expectDistribution(gaps, uniform(5000, 15_000));
      expect(distinct(runs.map(([first]) => first!.timeUs))).toEqual([0]);
    },
  },
  {
    name: 'gap-survives-a-skip',
    statement: 'An entry with `gap` continues after one of its faults was skipped.',
    test() {
      const protocol = meshWith({ leaders: 'late' });
      for (const fault of [
        { crash: 'leader' },
        { crash: 'any', keep: 'majority' },
        { crash: 'any', cooldown: '25ms' },
      ]) {
        const nemesis = [
          { ...fault, gap: '10ms', for: '10ms' },
          { crash: 'n3', times: 1, for: '100ms', between: ['0s', '500ms'] },
        ];
        for (const { faults } of runsOf({ protocol, nemesis }, 3)) {
          expect(faults.at(-1)!.timeUs, labelOf(fault)).toBeGreaterThan(800_000);
        }
      }
    },
  },
  {
    name: 'times-is-exact',
    statement: '`times` starts that many faults, at uniformly distributed times.',
    covers: ['nemesis.times'],
    test() {
      const runs = faultsOf({ times: 4, between: ['200ms', 'end'] }, 100);
      expect(distinct(runs.map(({ length }) => length))).toEqual([4]);
      expectDistribution(runs.flatMap(timesOf), uniform(200_000, SETTLE_US));
    },
  },
  {
    name: 'chance-applies-to-each-event',
    statement: 'A triggered fault fires at each matching event with the probability `chance`.',
    covers: ['nemesis.when', 'nemesis.chance'],
    test() {
      for (const event of ['send', 'deliver']) {
        const nemesis = [{ when: { [event]: 'Ping' }, chance: '10%', message: 'drop' }];
        const runs = runsOf({ protocol: meshWith({ beat: '10ms' }), nemesis }, 4);
        const count = (kind: string) => runs.flatMap((run) => run.events(kind)).length;
        expectFraction(count('drop'), count('send'), 0.1, event);
      }
    },
  },
  {
    name: 'cooldown-separates-starts',
    statement: 'An entry starts nothing during its `cooldown`, and then has its usual rate again.',
    covers: ['nemesis.cooldown'],
    test() {
      const gaps = faultsOf({ every: '5ms', cooldown: '30ms' }, 10).flatMap(gapsOf);
      expect(Math.min(...gaps)).toBeGreaterThanOrEqual(30_000);
      expectDistribution(gaps, exponential(35_000, 30_000));
    },
  },
  {
    name: 'max-limits-overlap',
    statement: 'An entry has up to `max` active faults at once.',
    covers: ['nemesis.max'],
    test() {
      for (const max of [1, 2, 3]) {
        for (const faults of faultsOf({ every: '5ms', for: '10..50ms', max }, 3)) {
          const activeAt = (nowUs: number) =>
            faults.filter(({ timeUs, endUs }) => timeUs <= nowUs && nowUs < endUs).length;
          expect(Math.max(...timesOf(faults).map(activeAt))).toBe(max);
        }
      }
    },
  },
  {
    name: 'keeps-majority',
    statement: 'If every entry has `keep: majority`, some majority is always running and connected.',
    covers: ['nemesis.keep'],
    test() {
      for (const [nodes, pair] of sampled(combinations([3, 4, 5], combinations(DISABLING, DISABLING)), 7)) {
        const all = nodeNames(nodes);
        const regions = { east: all.slice(0, 1), west: all.slice(1, -1), asia: all.slice(-1) };
        const nemesis = pair.map((fault) => ({ ...fault, every: '20ms', for: '5..40ms', keep: 'majority' }));
        const [run] = runsOf({ nodes, regions, nemesis }, 1);
        expect(fewestConnected(run!, all), labelOf(nodes, pair)).toBeGreaterThan(nodes / 2);
      }
    },
  },
  {
    name: 'swarm-is-fair',
    statement: 'A swarm keeps at least one entry, and is equally likely to keep each of them.',
    test() {
      const faults = ['n1', 'n2'].map((pause) => ({ pause, times: 1, for: '1ms' }));
      const runs = runsOf({ nemesis: { swarm: true, faults } }, 400);
      const kept = runs.map((run) => distinct(run.faults.flatMap(({ nodes }) => nodes)));
      expect(distinct(kept.map(({ length }) => length))).toEqual([1, 2]);
      expectEven(kept.filter(({ length }) => length === 1).flat(), ['n1', 'n2']);
    },
  },
  {
    name: 'swarm-keeps-half',
    statement: 'A swarm keeps about half of its entries, and scales their rates by a factor between 0.5 and 2.',
    test() {
      const faults = Array(6).fill({ ...SLOW, every: '20ms' });
      const runs = runsOf({ nemesis: { swarm: true, faults } }, sized(20, 120));
      const entries = runs.flatMap((run) => [...groupBy(run.faults, ({ entry }) => entry).values()]);
      expectFraction(entries.length, runs.length * faults.length, 0.5);
      // The mean count is between 25 and 100, and these limits add four standard deviations.
      expect(entries.map(({ length }) => length).filter((count) => count < 5 || count > 140)).toEqual([]);
    },
  },
  {
    name: 'settle-phase-is-calm',
    statement: 'A built-in nemesis loses no message once the settle phase has drained the network.',
    test() {
      const protocols = ['raft', 'paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'];
      for (const [protocol, nemesis] of combinations(protocols, ['default', 'hostile'])) {
        const runs = sweep({ protocol, nemesis, run: { for: '4s', settle: '500ms' } }, sized(1, 3));
        const drops = runs.flatMap((run) => run.events('drop'));
        expect(
          drops.filter(({ timeUs }) => timeUs > 4_200_000),
          labelOf(protocol, nemesis),
        ).toEqual([]);
      }
    },
  },
];

function runsOf(fields: Fields, seeds: number): Recording[] {
  return sweep({ run: { for: `${SETTLE_US}us`, settle: '1ms' }, ...fields }, seeds);
}

/** Returns each seed's faults, for a harmless entry with this timing. */
function faultsOf(timing: Fields, seeds: number): Recording['faults'][] {
  return runsOf({ nemesis: [{ ...SLOW, ...timing }] }, seeds).map(({ faults }) => faults);
}

/** Returns the size of the largest running and connected group, at the worst moment of a run. */
function fewestConnected({ trace }: Recording, all: readonly string[]): number {
  const down = new Set<string>();
  const paused = new Set<string>();
  const active = new Map<number, TraceEvent>();
  let fewest = all.length;
  for (const [event, next] of neighbours(trace)) {
    if (event.kind === 'crash') down.add(event.node);
    if (event.kind === 'restart') down.delete(event.node);
    if (event.kind === 'pause') paused.add(event.node);
    if (event.kind === 'resume') paused.delete(event.node);
    if (event.phase === 'start') active.set(event.fault, event);
    if (event.phase === 'end') active.delete(event.fault);
    if (next.timeUs === event.timeUs) continue;
    const cut = [...active.values()].flatMap(reportedLinks);
    const running = all.filter((node) => !down.has(node) && !paused.has(node));
    const groups = running.map((from) => running.filter((to) => !cut.includes(linkName({ from, to }))));
    fewest = Math.min(fewest, Math.max(0, ...groups.map(({ length }) => length)));
  }
  return fewest;
}
