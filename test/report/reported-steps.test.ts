import { expect, it } from 'vitest';
import { narrate } from '../../src/report/counterexample/narrate.ts';

const ballot = { round: 9, node: 0, name: '(9, n1)' };

it.each([
  [{ kind: 'paxos:promise', ballot }, 'promises ballot (9, n1)'],
  [
    { kind: 'paxos:vote', ballot, value: '"a"', slot: 2, group: 'g' },
    'votes for "a" in ballot (9, n1), slot 2, group g',
  ],
  [{ kind: 'transaction:begun', transaction: '7', participants: ['n2', 'n3'] }, 'begins transaction 7 with n2, n3'],
  [{ kind: 'transaction:decided', transaction: '7', outcome: 'abort' }, 'decides to abort transaction 7'],
  [{ kind: 'paxos:learn', value: 'a', isReported: false }, 'paxos learn'],
])('describes %j', (fields, text) => {
  expect(
    narrate({ timeUs: 0, node: 'n1', isReported: true, ...fields }, { epoch: 'ballot', leaderRole: null }).text,
  ).toBe(text);
});
