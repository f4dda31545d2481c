import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { scenarioOf } from '../../../../src/tools/lessons/witness.ts';
import { sized } from '../../../size.ts';

function withQuorums(use: string, promises: number, votes: number, fields: string) {
  return scenarioOf(
    `{ scenario: a, protocol: { use: ${use}, phase1Quorum: ${promises}, phase2Quorum: ${votes} }, ${fields} }`,
  );
}

describe.each(['paxos', 'multi-paxos'])('the quorums of %s', (use) => {
  const clients = use === 'paxos' ? 0 : '{ count: 2, rate: 10/s }';

  it.each([
    [4, 2],
    [2, 4],
    [5, 1],
    [1, 5],
  ])('are safe with %i promises and %i votes of 5', (promises, votes) => {
    const scenario = withQuorums(use, promises, votes, `clients: ${clients}, nemesis: hostile, run: { for: 3s }`);
    expect(scenario.warnings ?? []).toEqual([]);
    for (let seed = 1; seed <= sized(4, 200); seed += 1) expect(runSeed(scenario, seed).result.violations).toEqual([]);
  });

  it('choose two values if they do not intersect', () => {
    const faults = '[{ at: 0, partition: [[n1, n3], [n2, n4]] }]';
    const scenario = withQuorums(use, 2, 2, `nodes: 4, clients: ${clients}, faults: ${faults}, run: { for: 2s }`);
    expect(scenario.warnings![0]!.message).toContain('must add up to at least 5');
    const violations = [1, 2, 3, 4].flatMap((seed) => runSeed(scenario, seed).result.violations);
    expect(violations.map(({ property }) => property)).toContain('agreement');
  });
});

it('a leader keeps choosing values with a minority if phase 2 needs no more', () => {
  const faults = '[{ at: 1s, crash: { any: 3, of: follower }, for: forever }]';
  const { record } = runSeed(withQuorums('multi-paxos', 4, 2, `faults: ${faults}, run: { for: 2s, settle: 1s }`), 1, {
    record: true,
  });
  expect(record!.trace.findLast(({ kind }) => kind === 'ok')!.timeUs).toBeGreaterThan(2_500_000);
});

it('only acceptors count towards a quorum', () => {
  const { warnings } = withQuorums('paxos', 4, 2, 'nodes: { proposer: 2, acceptor: 3 }');
  expect(warnings![0]!.message).toContain("'phase1Quorum' exceeds the number of acceptors (3)");
});
