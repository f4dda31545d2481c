import { expect } from 'vitest';
import { sampled, sized } from '../../size.ts';
import { FAULTS } from '../grid/samples.ts';
import { PLAIN } from '../grid/settings.ts';
import type { Experiment } from '../law.ts';
import { combinations, distinct } from '../model/collections.ts';
import { type Entry, isInstantaneous } from '../model/scenario.ts';
import { meshWith, simulate, sweep } from '../simulate.ts';
import { DISTRIBUTIONS } from './distributions.ts';
import { durationOf, gapsOf, labelOf, timesOf } from './readings.ts';
import { expectDistribution } from './statistics.ts';

const SLOW = { slow: 'any', by: '2x' };

/** These faults change the conditions under which a process runs, but do not end it. */
const CONDITIONS = ['slow', 'clock', 'byzantine', 'partition', 'isolate', 'block', 'link', 'disk'];

export const scheduleLaws: readonly Experiment[] = [
  {
    name: 'times-have-their-distribution',
    statement: 'The start and the duration of a fault follow their distributions.',
    covers: ['faults.at', 'faults.for'],
    test() {
      for (const { written, cdf } of DISTRIBUTIONS) {
        const scenario = { faults: [{ ...SLOW, at: written, for: written }], run: { for: '2s', settle: '1ms' } };
        const faults = sweep(scenario, sized(60, 400)).flatMap((run) => run.faults);
        expectDistribution(timesOf(faults), cdf, labelOf('at', written));
        expectDistribution(faults.map(durationOf), cdf, labelOf('for', written));
      }
    },
  },
  {
    name: 'repeats-are-exact',
    statement: 'A fault repeats at its exact interval, until it has started `times` times or the settle phase begins.',
    covers: ['faults.repeatEvery', 'faults.times'],
    test() {
      const entry = { ...SLOW, repeatEvery: '10ms', for: '15ms' };
      for (const { faults } of sweep({ faults: [{ ...entry, at: '10..20ms' }] }, 5)) {
        expect(distinct(gapsOf(faults))).toEqual([10_000]);
        expect(faults).toHaveLength(9);
      }
      expect(timesOf(simulate({ faults: [{ ...entry, at: '0s', times: 3 }] }).faults)).toEqual([0, 10_000, 20_000]);
    },
  },
  {
    name: 'repeats-do-not-pile-up',
    statement: 'The repeats that are due while a fault waits for its role cause one start.',
    test() {
      const faults = [{ at: '5ms', repeatEvery: '20ms', slow: 'leader', by: '2x', for: '2ms' }];
      const run = simulate({ protocol: meshWith({ leaders: 'late' }), faults });
      expect(timesOf(run.faults)).toEqual([50_000, 65_000, 85_000]);
    },
  },
  {
    name: 'no-fault-in-settle-phase',
    statement: 'No fault starts at or after the beginning of the settle phase, and the active faults end there.',
    test() {
      const scenarios = [
        { nemesis: [{ ...SLOW, gap: '10ms', for: '10ms' }] },
        { nemesis: [{ ...SLOW, every: '2ms', for: '30ms' }] },
        { nemesis: [{ ...SLOW, when: { send: 'Ping' }, chance: '100%', for: '30ms' }] },
        { faults: [{ ...SLOW, at: '0s', repeatEvery: '10ms' }] },
        { faults: [{ ...SLOW, when: { send: 'Ping', every: true, delay: '20ms' }, for: '5ms' }] },
      ];
      for (const fields of scenarios) {
        const { faults } = simulate({ protocol: meshWith({ beat: '10ms' }), ...fields });
        expect(faults.at(-1)!.timeUs, labelOf(fields)).toBeLessThan(100_000);
        expect(
          faults.filter(({ endUs }) => endUs > 100_000),
          labelOf(fields),
        ).toEqual([]);
      }
    },
  },
  {
    name: 'order-of-lines-decides-nothing',
    statement: 'If a process returns as another fault ends, the order of the two entries does not change the run.',
    test() {
      const interruptions = ['crash', 'pause', 'restore'].map((verb) => ({ [verb]: 'n1' }));
      const conditions = FAULTS.filter((fault) => !isInstantaneous(fault) && CONDITIONS.some((verb) => verb in fault));
      const periods = [{ at: '51.5ms', for: '60ms' }, { at: '91.5ms' }];
      for (const [pair, period] of sampled(combinations(combinations(interruptions, conditions), periods), 5)) {
        const faults = pair.map((fault) => ({ ...period, ...fault }));
        expect(eventsWith(faults), labelOf(faults)).toEqual(eventsWith(faults.toReversed()));
      }
    },
  },
];

function eventsWith(faults: readonly Entry[]): string[] {
  const events = simulate({ ...PLAIN, faults }).trace.filter(({ kind }) => kind !== 'fault');
  return events.map((event) => JSON.stringify(event));
}
