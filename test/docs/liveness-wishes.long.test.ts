import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { swept } from '../relations/systems.ts';
import { page, rows, section } from './excerpts.ts';

interface Twins {
  /** Words of the wish that identify its row. */
  readonly words: string;
  readonly correct: Readonly<Record<string, unknown>>;
  /** The fields that turn the correct system into one that goes against the wish. */
  readonly defect: object;
  /** The check that must catch the defect. */
  readonly caughtBy: string;
}

const clients = { count: 2, rate: '10/s' };
const run = { for: '3s' };
const raft = { protocol: 'raft', nodes: 3, clients, run };
const heartbeat = { protocol: 'heartbeat', nodes: 3, run };
const electingIn = (electionTimeout: string) => ({ protocol: { use: 'raft', electionTimeout } });

const leaderCrash = { ...raft, run: { for: '6s' }, faults: [{ at: '3s', crash: 'leader', for: '3s' }] };
const totalCrash = { ...raft, faults: [{ at: '2s', crash: 'all' }] };
const lostMajority = { ...raft, faults: [{ at: '1s', crash: 'majority', for: 'forever' }] };
const slowFailover = electingIn('1200..1500ms');

const TWINS: readonly Twins[] = [
  {
    words: 'within 5 s after all faults',
    correct: { ...totalCrash, ...electingIn('3..4s') },
    defect: electingIn('6..7s'),
    caughtBy: 'progress',
  },
  {
    words: 'however long',
    correct: {
      ...raft,
      ...electingIn('6..7s'),
      run: { for: '10s', settle: '1s' },
      faults: [{ at: '9s', crash: 'all' }],
    },
    defect: { bug: 'stops-at-earlier-term' },
    caughtBy: 'progress',
  },
  { words: 'served within 1 s of each crash', correct: leaderCrash, defect: slowFailover, caughtBy: 'progress' },
  {
    words: 'each restart',
    correct: { ...leaderCrash, faults: [{ at: '3s', crash: 'all', for: '2s' }] },
    defect: slowFailover,
    caughtBy: 'progress',
  },
  { words: 'one leader', correct: leaderCrash, defect: slowFailover, caughtBy: 'leader' },
  {
    words: 'replicas agree',
    correct: { ...raft, clients: { count: 4, rate: '40/s' }, faults: [{ at: '500ms', crash: 'follower' }] },
    defect: { protocol: { use: 'raft', batch: 1 } },
    caughtBy: 'converged',
  },
  {
    words: 'decides',
    correct: {
      protocol: 'paxos',
      run,
      faults: [
        {
          at: '0s',
          partition: [
            ['n1', 'n2'],
            ['n3', 'n4', 'n5'],
          ],
          for: '200ms',
        },
      ],
    },
    defect: { protocol: { use: 'paxos', timeout: '2s' } },
    caughtBy: 'all-decided',
  },
  {
    words: 'suspects a crashed',
    correct: { ...heartbeat, faults: [{ at: '1s', crash: 'n1', for: 'forever' }] },
    defect: { protocol: { use: 'heartbeat', shift: '1500ms' } },
    caughtBy: 'strong-completeness',
  },
  {
    words: 'ever suspected',
    correct: {
      ...heartbeat,
      faults: [{ at: '1s', link: { from: 'n1', to: 'n2' }, delay: '300ms', for: '1s' }],
      protocol: { use: 'heartbeat', shift: '500ms' },
    },
    defect: { protocol: 'heartbeat' },
    caughtBy: 'mistake-rate',
  },
  {
    words: 'any fault',
    correct: { ...leaderCrash, faults: [...leaderCrash.faults, { at: '3100ms', pause: 'follower', for: '10ms' }] },
    defect: slowFailover,
    caughtBy: 'recovery-time',
  },
  {
    words: 'No client',
    correct: { ...raft, clients: { count: 3, rate: '10/s' }, faults: [{ at: '1s', isolate: 'c1', for: '300ms' }] },
    defect: { faults: [{ at: '1s', isolate: 'c1', for: '1500ms' }] },
    caughtBy: 'client-outage',
  },
  {
    words: 'Writes may stop',
    correct: {
      protocol: { use: 'primary-backup', lease: '50ms', minReplicas: 1 },
      clients,
      run,
      faults: [{ at: '1s', crash: { all: 'backup' }, for: 'forever' }],
    },
    defect: { faults: [{ at: '1s', crash: 'all', for: 'forever' }] },
    caughtBy: 'progress',
  },
  {
    words: 'All operations may stop',
    correct: lostMajority,
    defect: { bug: 'sends-before-sync' },
    caughtBy: 'vote-durability',
  },
  { words: 'must stall', correct: lostMajority, defect: { faults: [] }, caughtBy: 'progress' },
];

const wishes = rows(section(page('scenarios/verdicts.md'), 'What to write'));

describe.each(wishes.map((row) => [...row]))('the wish "%s"', (wish, written) => {
  const twins = TWINS.find(({ words }) => wish.includes(words));
  const sweep = (changes: object) => swept({ ...twins!.correct, ...changes, expect: parse(written) }, 1);

  it('passes a system that meets it, without a warning', () => {
    const { verdict, diagnostics } = sweep({});
    expect(diagnostics.filter(({ severity }) => severity === 'warning')).toEqual([]);
    expect(verdict).toBe('pass');
  });

  it('fails a system that does not', () => {
    const { verdict, expectations } = sweep(twins!.defect);
    expect(verdict).toBe('fail');
    expect(expectations.filter((each) => each.verdict === 'fail').map(({ name }) => name)).toContain(twins!.caughtBy);
  });
});

it('has a row for each pair of systems', () => {
  expect(wishes).toHaveLength(TWINS.length);
});
