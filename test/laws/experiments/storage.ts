import { expect } from 'vitest';
import { PLAIN } from '../grid/settings.ts';
import type { Experiment } from '../law.ts';
import { distinct } from '../model/collections.ts';
import { sweep } from '../simulate.ts';

/** The probe writes at 10, 20 and 40 ms. Its second sync covers the last two writes, and ends at 42 ms. */
const THREE_WRITES = { ...PLAIN, run: { for: '50ms', settle: '1ms', start: 0 } };

export const storageLaws: readonly Experiment[] = [
  {
    name: 'torn-keeps-any-prefix',
    statement: 'A torn crash can keep any prefix of the writes that are being synced.',
    covers: ['crash.torn'],
    test() {
      const runs = sweep({ ...THREE_WRITES, faults: [{ at: '41ms', crash: 'n1', torn: true }] }, 25);
      expect(distinct(runs.map((run) => run.events('probe:start').at(-1)!.records.length))).toEqual([1, 2, 3]);
    },
  },
  {
    name: 'corruption-hits-any-record',
    statement: '`corrupt: random` can hit any durable record.',
    covers: ['disk.corrupt'],
    test() {
      const faults = [
        { at: '45ms', disk: 'n1', corrupt: 'random' },
        { at: '46ms', restart: 'n1' },
      ];
      const runs = sweep({ ...THREE_WRITES, faults }, 25);
      expect(distinct(runs.map((run) => run.events('corruption')[0]?.index))).toEqual([1, 2, 3]);
    },
  },
];
