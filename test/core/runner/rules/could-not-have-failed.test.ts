import { expect, it } from 'vitest';
import { swept } from '../../../relations/systems.ts';

const clients = { count: 2, rate: '20/s' };
const reads = { clients: { ...clients, mix: { read: 1 } } };
const noVotes = { protocol: { use: 'two-phase-commit', voteYes: 0 } };
const crashOf = (role: string) => ({ faults: [{ at: '500ms', crash: role, for: '1s' }] });

function resultOf(always: readonly string[], fields: object) {
  return swept({ clients, run: { for: '1500ms', settle: '500ms' }, expect: { always, eventually: [] }, ...fields }, 1);
}

it.each([
  ['raft', ['leader-completeness'], {}, crashOf('leader')],
  ['raft', ['log-matching', 'state-machine-safety'], { nodes: 1 }, {}],
  ['raft', ['linearizable'], { clients: { ...clients, mix: { write: 1 } } }, {}],
  [
    'raft',
    ['one-change-at-a-time', 'latest-configuration'],
    { faults: [{ at: '1s', reconfigure: { transfer: 'follower' } }] },
    { faults: [{ at: '1s', reconfigure: { remove: 'follower' } }] },
  ],
  ['primary-backup', ['acknowledged-survives'], reads, {}],
  ['primary-backup', ['promote-only-current'], {}, crashOf('primary')],
  ['two-phase-commit', ['ac2-commit-validity', 'ac3-abort-validity'], noVotes, {}],
  ['two-phase-commit', ['prepared-is-durable', 'locked-until-decided'], noVotes, {}],
  ['two-phase-commit', ['serializable'], reads, {}],
  ['multi-paxos', ['vote-retention'], {}, { protocol: { use: 'multi-paxos', snapshotEvery: 5 } }],
])('%s: %j gets a note, and no warning, only if it compared nothing', (protocol, always, idle, exercised) => {
  const notesWith = (fields: object) => {
    const { diagnostics } = resultOf(always, { protocol, ...fields });
    const notes = diagnostics.filter(({ message }) => message.includes('could not have failed'));
    return notes.map(({ severity }) => severity);
  };
  expect(notesWith(idle)).toEqual(always.map(() => 'note'));
  expect(notesWith(exercised)).toEqual([]);
});

it('a property that compared nothing still passes', () => {
  const { verdict, diagnostics } = resultOf(['acknowledged-survives'], { protocol: 'primary-backup', ...reads });
  expect(verdict).toBe('pass');
  expect(diagnostics.filter(({ severity }) => severity !== 'note')).toEqual([]);
});
