import { expect } from 'vitest';
import type { Experiment } from '../law.ts';
import { combinations, distinct, nodeNames } from '../model/collections.ts';
import { between, reportedLinks } from '../model/link-names.ts';
import type { Fields } from '../model/scenario.ts';
import type { TraceEvent } from '../model/trace.ts';
import { type Recording, simulate } from '../simulate.ts';
import { labelOf, sendsOf, startsOf } from './readings.ts';

/** Each change, with the numbers of members and servers at 1.5 s. */
const CHANGES = [
  { change: { at: '500ms', reconfigure: { add: 'n4' } }, members: 4, servers: 4 },
  { change: { at: '500ms', reconfigure: { remove: 'n3' } }, members: 2, servers: 3 },
  { change: { at: '500ms', reconfigure: { addLearner: 'n4' } }, members: 3, servers: 4 },
  { change: { at: '1500ms', reconfigure: { add: 'n4' } }, members: 3, servers: 4 },
];

export const membershipLaws: readonly Experiment[] = [
  {
    name: 'all-means-members',
    statement: '`all` and the named partitions select the current members.',
    covers: ['reconfigure'],
    test() {
      for (const [{ change, members }, fault] of combinations(CHANGES, [{ crash: 'all' }, { partition: 'halves' }])) {
        expect(distinct(startAfter(change, fault).nodes), labelOf(change, fault)).toEqual(nodeNames(members));
      }
    },
  },
  {
    name: 'rest-means-every-server',
    statement: '`all-servers`, `rest` and `isolate` include learners, joining nodes and removed nodes.',
    test() {
      for (const { change, servers } of CHANGES) {
        const all = nodeNames(servers);
        expect(distinct(startAfter(change, { crash: 'all-servers' }).nodes), labelOf(change)).toEqual(all);
        for (const fault of [{ isolate: 'n1' }, { partition: [['n1'], ['rest']] }]) {
          const links = reportedLinks(startAfter(change, fault));
          expect(distinct(links), labelOf(change, fault)).toEqual(distinct(between(['n1'], all.slice(1))));
        }
      }
    },
  },
  {
    name: 'request-ends-with-change',
    statement: 'A change that has taken effect is not requested again, whatever happens afterwards.',
    covers: ['reconfigure'],
    test() {
      const sequels: [Fields, Fields][] = [
        [{ add: 'n4' }, { reconfigure: { remove: 'n4' } }],
        [{ addLearner: 'n4' }, { reconfigure: { remove: 'n4' } }],
        [{ remove: 'n3' }, { reconfigure: { add: 'n3' } }],
        [{ transfer: 'n1' }, { restart: 'n1' }],
        [{ transfer: 'n1' }, { isolate: 'n1' }],
        [{ add: 'n4' }, { crash: 'n4' }],
      ];
      for (const [[reconfigure, sequel], at] of combinations(sequels, ['1200ms', '1600ms'])) {
        const faults = [
          { at: '1s', reconfigure },
          { at, ...sequel },
        ];
        expect(requestsWith(faults), labelOf(faults)).toBe('reconfigure' in sequel ? 2 : 1);
      }
    },
  },
  {
    name: 'request-is-retried',
    statement: 'A change is requested until it takes effect, unless the entry has `once` or `expected: refused`.',
    covers: ['reconfigure.once', 'reconfigure.expected'],
    test() {
      const cut = { at: '990ms', isolate: 'all', for: '700ms' };
      const change = { at: '1s', reconfigure: { add: 'n4' } };
      expect(requestsWith([cut, change])).toBeGreaterThan(1);
      expect(requestsWith([cut, { ...change, once: true }])).toBe(1);
      expect(requestsWith([cut, { ...change, expected: 'refused' }])).toBe(1);
    },
  },
];

function raftWith(faults: readonly Fields[]): Recording {
  return simulate({ protocol: 'raft', nodes: 3, faults, run: { for: '2500ms', settle: '1s' } });
}

function startAfter(change: Fields, fault: Fields): TraceEvent {
  return startsOf(raftWith([{ at: '1500ms', for: '500ms', ...fault }, change]), 0)[0]!;
}

function requestsWith(faults: readonly Fields[]): number {
  return sendsOf(raftWith(faults), 'Reconfigure').length;
}
