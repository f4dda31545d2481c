import { expect } from 'vitest';
import type { Experiment } from '../law.ts';
import { distinct } from '../model/collections.ts';
import { FIRST_FLOOD_SESSION } from '../probes/constants.ts';
import { simulate } from '../simulate.ts';
import { sendsOf } from './readings.ts';

const FLOOD = { at: '700ms', rate: '2000/s', for: '100ms' };
const REQUESTS = 200;
const ONE_CLIENT = { clients: { count: 1, rate: '10/s' }, run: { for: '1s', settle: '300ms' } };

export const floodLaws: readonly Experiment[] = [
  {
    name: 'flood-stays-out-of-history',
    statement: "A flood goes only to its target, and is no part of the clients' history.",
    covers: ['flood'],
    test() {
      const run = simulate({ ...ONE_CLIENT, faults: [{ ...FLOOD, flood: 'n3' }] });
      const extra = sendsOf(run, 'Request').filter(({ message }) => message.session >= FIRST_FLOOD_SESSION);
      expect(extra.map(({ to }) => to)).toEqual(Array(REQUESTS).fill('n3'));
      expect(run.history).toEqual(simulate(ONE_CLIENT).history);
    },
  },
  {
    name: 'flood-is-processed',
    statement: 'A server works on every request of a flood, even if the network reorders them.',
    covers: ['flood'],
    test() {
      const targets = { raft: 'leader', 'primary-backup': 'primary', 'two-phase-commit': 'coordinator' };
      for (const [protocol, flood] of Object.entries(targets)) {
        const run = simulate({
          ...ONE_CLIENT,
          protocol,
          network: { latency: '1..5ms' },
          faults: [{ ...FLOOD, flood }],
        });
        const begun = [...run.events('apply'), ...run.events('transaction:begun')];
        const extra = begun.filter(({ session }) => session >= FIRST_FLOOD_SESSION);
        expect(distinct(extra.map(({ session, sequence }) => `${session} ${sequence}`)), protocol).toHaveLength(
          REQUESTS,
        );
      }
    },
  },
];
