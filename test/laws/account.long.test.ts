// The law: after any one edit of a scenario, each check that it had before still has a verdict, or is in the account.

import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { sized } from '../size.ts';
import { editsOf } from './account/edits.ts';
import { checkedIn, isNamed, resultOf } from './account/trial.ts';

const SAMPLED_FRACTION = sized(0.04, 1);
const CLIENTS = { count: 2, rate: '20/s' };
const BOUND = { metrics: { 'throughput.mean': { atLeast: '0.01/s' } } };

function crashOf(target: string, duration = '200ms') {
  return [{ at: '400ms', crash: target, for: duration }];
}

const SCENARIOS = {
  raft: { protocol: 'raft', nodes: 3, clients: CLIENTS, faults: crashOf('leader'), expect: BOUND },
  paxos: { protocol: 'paxos', nodes: 3 },
  'two-phase commit': { protocol: 'two-phase-commit', clients: CLIENTS, faults: crashOf('coordinator') },
  'primary-backup': {
    protocol: 'primary-backup',
    clients: CLIENTS,
    faults: crashOf('primary'),
    expect: { never: ['log-truncated'] },
  },
  heartbeats: { protocol: 'heartbeat', nodes: 3, faults: crashOf('n2', 'forever') },
  "a user's protocol": { protocol: '../../../examples/protocols/queue.js', clients: CLIENTS },
  'an async program': {
    protocol: { main: './register.mjs' },
    nodes: 1,
    clients: { ...CLIENTS, workload: 'register', mix: { read: 1, write: 1 } },
  },
};

/** These properties declare a feature that no scenario above uses: four of Raft, and the decisions of a program. */
const UNUSED = ['latest-configuration', 'one-change-at-a-time', 'lease-exclusive', 'members-changed', 'some-decided'];

for (const [name, fields] of Object.entries(SCENARIOS)) {
  const before = (await resultOf(fields))!;
  const checks = checkedIn(before).filter((check) => !UNUSED.includes(check));
  const random = seedrandom(name);
  // The fields of `expect` remove checks most directly, so every size tries them all.
  const edits = editsOf(before.scenario).filter(({ path }) => random() < SAMPLED_FRACTION || path.startsWith('expect'));

  describe(`a scenario of ${name}`, () => {
    it('passes with several checks before the edit', () => {
      expect(before.verdict).toBe('pass');
      expect(checks.length).toBeGreaterThan(1);
    });

    it('names each check that it loses by an edit', async () => {
      const silent: string[] = [];
      let passes = 0;
      for (const edit of edits) {
        const after = await resultOf(fields, edit);
        if (after?.verdict !== 'pass') continue;
        passes += 1;
        const lost = checks.filter((check) => !checkedIn(after).includes(check) && !isNamed(check, after));
        if (lost.length > 0) silent.push(`${edit.path}: ${JSON.stringify(edit.value)} loses ${lost.join(', ')}`);
      }
      expect(silent).toEqual([]);
      expect(passes).toBeGreaterThan(edits.length / 4);
    }, 600_000);
  });
}
