import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { diagnose } from '../../../src/report/index.ts';
import { sampled } from '../../size.ts';

/** Returns the rows of a planted bug's failure trace as node and action. */
function storyOf(path: string, bug: string, property: string, seed = 1, setting = ''): readonly string[] {
  const text = readFileSync(new URL(`../../../scenarios/${path}.yaml`, import.meta.url), 'utf8');
  const [at, value] = setting.split('=');
  const overrides = value === undefined ? [] : [{ path: at!, value }];
  const { scenarios } = loadScenarios({ file: path, text, registry: defaultRegistry(), bug, overrides });
  for (const scenario of scenarios) {
    const { result, record } = runSeed(scenario, seed, { record: true });
    const violation = result.violations.find((each) => each.property === property && !each.expected);
    if (violation === undefined) continue;
    const { timeline } = diagnose(record!.trace, violation, [], scenario.protocol.leaderRole);
    return timeline.map(({ node, text: told }) => `${node} ${told}`);
  }
  throw new Error(`${bug} does not violate ${property} in seed ${seed} of ${path}`);
}

/** The rows that must appear in order: both sides of the conflict and the step that caused it. */
const cases: readonly (readonly [what: string, story: Parameters<typeof storyOf>, rows: readonly RegExp[]])[] = [
  [
    'a read of what was there before, after another read had the new value',
    ['raft/lease-reads', 'lease-by-role', 'linearizable', 2],
    [/read x1 returns 819/, /read x1 returns 786/],
  ],
  [
    'the write that the sentence names, not a read that clashes as well',
    ['raft/stale-leader', 'lease-by-role', 'linearizable', 7, 'protocol.reads=lease'],
    [/write x1 = 197 succeeds/, /write x1 = 492 succeeds/, /read x1 returns 197/],
  ],
  [
    'the cas that the sentence names, and the leader that too few elected',
    ['multi-paxos/minority-partition', 'small-quorum', 'linearizable', 1, 'expect.always=[linearizable]'],
    [/^n1 .*leader of ballot 2001 \(votes n1 n2\)/, /cas x2 \[312 324\] succeeds/, /read x2 returns 89/],
  ],
  [
    'a leader that too few elected, before the second of two quorums',
    ['multi-paxos/minority-partition', 'small-quorum', 'agreement', 1, 'expect.always=[agreement]'],
    [/^n1 .*leader of ballot 2001 \(votes n1 n2\)/, /^n1 writes accepted\[94\] = .*ballot\.round 2, ballot\.node n1/],
  ],
  [
    'two quorums whose votes are kept in a map',
    ['multi-paxos/highest-ballot-wins', 'own-value-always', 'agreement'],
    [
      ...Array.from({ length: 3 }, () => /writes accepted\[12\] = .*ballot\.round 1, ballot\.node n4/),
      ...Array.from({ length: 3 }, () => /writes accepted\[12\] = .*ballot\.round 2, ballot\.node n5/),
    ],
  ],
  [
    'a promise and the vote that breaks it',
    ['multi-paxos/highest-ballot-wins', 'promise-forgotten', 'promise-kept'],
    [
      /^n2 votes for n5 in ballot 2005/,
      /^n2 crashes/,
      /^n2 writes accepted\[11\] = .*ballot\.round 2, ballot\.node n4/,
    ],
  ],
  [
    'two values in one ballot',
    ['multi-paxos/rival-candidates', 'ballot-without-node', 'one-value-per-ballot'],
    [/^n3 writes accepted\[1\]/, /^n4 writes accepted\[1\]/],
  ],
  [
    'the first server that a request was passed on to, and why another one got it',
    ['load-balancer/random-faults', 'asks-again-itself', 'served-once'],
    [/^balancer1 .*sends Work to server1/, /^balancer1 .*connection to server1 broke/],
  ],
  [
    'votes that were counted together, of two ballots',
    ['paxos/votes-of-one-ballot', 'votes-across-ballots', 'learn-only-chosen'],
    [/^n2 .*reports paxos vote/, /^n3 .*reports paxos vote/, /^n1 .*reports paxos learn/],
  ],
  [
    'an answer to a client, and the primary that lacks it',
    ['primary-backup/backup-rejoins', 'acknowledges-early', 'promote-only-current', 3, 'run.start=0'],
    [/^c1 increment 1 succeeds/, /^n3 becomes primary of view 5/],
  ],
  [
    'the entry that made the members of whom too few agreed',
    ['raft/grow-and-shrink', 'configuration-at-commit', 'committed-is-durable', 6],
    [/^n1 .*appends log entry 210, which changes the members to n1 n2 n3 n4/, /^n1 commits up to 211/],
  ],
  [
    'an entry that was counted, and cut off again',
    ['raft/diverging-logs', 'heartbeat-truncates', 'committed-is-durable'],
    [/^n5 appends log entry 229/, /^n5 .*truncates log to entry 228/, /^n1 .*commits up to 229/],
  ],
  [
    'a term that a server spoke of, and the write that took it back',
    ['raft/late-snapshot', 'snapshot-overwrites-term', 'vote-durability'],
    [/^n5 sends AppendEntriesReply/, /^n5 .*writes currentTerm = 2/],
  ],
  [
    'a yes, and the abort of who gave it',
    ['two-phase-commit/cooperative-termination', 'aborts-alone-after-yes', 'ac1-agreement'],
    [
      /^participant3 sends Vote/,
      /^coordinator1 reports transaction \S+ decided/,
      /^participant3 reports transaction \S+ decided .*abort/,
    ],
  ],
  [
    'the lock that one transaction gave away and another took',
    ['two-phase-commit/commit', 'locks-released-at-yes', 'serializable'],
    [/^participant3 reports transaction 2\.1\.1 unlocked, and reports transaction 1\.1\.1 locked/],
  ],
  [
    'a right sum, the restart, and a wrong sum',
    ['two-phase-commit/optimisations', 'recovery-skips-redo', 'conservation'],
    [/^c3 read returns/, /^participant1 restarts/, /^c1 read returns/],
  ],
  [
    'news, and older news that took their place',
    ['swim/churn', 'last-word-wins', 'incarnation-order'],
    [/^n32 reports swim view .*state dead/, /^n32 reports swim view .*state suspect/],
  ],
];

describe('a failure trace shows both sides of the conflict', () => {
  it.each(sampled(cases, 2, 1))('%s', (_, story, rows) => {
    const told = storyOf(...story);
    expect(told.length).toBeLessThanOrEqual(20);
    let from = 0;
    for (const row of rows) {
      const at = told.findIndex((text, index) => index >= from && row.test(text));
      expect(at, `${row} in\n${told.join('\n')}`).toBeGreaterThanOrEqual(from);
      from = at + 1;
    }
  });
});
