// A default deadline allows for the timeouts of single nodes. The rule is in docs/reference/liveness.md.
import { expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { Raft } from '../../../../src/protocols/consensus/raft/raft.ts';
import { scenariosOf } from '../scenario-of.ts';
import { faults } from './checked.ts';

const LATE_CRASH = '{ at: 3900ms, crash: n1, for: forever }';
const SLOW = '{ electionTimeout: 5s..10s }';
const SLOW_FOLLOWERS = `options: { n2: ${SLOW}, n3: ${SLOW} }`;

function scenarioWith(protocol: string, lines: readonly string[], node = Raft) {
  const text = ['scenario: slow-nodes', `protocol: ${protocol}`, 'nodes: 3', 'run: { for: 4s }', ...lines].join('\n');
  return scenariosOf(text, { ...raft, node })[0]!;
}

function violated(...given: Parameters<typeof scenarioWith>) {
  const { verdict, violations } = runSeed(scenarioWith(...given), 1).result;
  return verdict === 'pass' ? [] : [verdict, ...violations.map(({ property }) => property)];
}

it.each([
  ['raft', SLOW_FOLLOWERS],
  ['multi-paxos', 'options: { n2: { leaderTimeout: 5s..10s }, n3: { leaderTimeout: 5s..10s } }'],
  ['heartbeat', 'options: { n2: { timeout: 8s } }'],
])('correct %s passes if its recovery waits for a node with a long timeout', (protocol, options) => {
  expect(violated(protocol, [options, faults(LATE_CRASH)])).toEqual([]);
});

it('a timeout that a deployment sets counts too', () => {
  const deployment = `{ at: 1s, deploy: [n2, n3, n1], every: 100ms, down: 50ms, set: ${SLOW} }`;
  expect(violated('raft', [faults(deployment, LATE_CRASH)])).toEqual([]);
});

it('nodes with long timeouts that never get a vote still fail', () => {
  class NeverVotesAgain extends Raft {
    override onRequestVote(...request: Parameters<Raft['onRequestVote']>) {
      if (this.wallClock() < 3_000_000) super.onRequestVote(...request);
    }
  }
  const lines = [SLOW_FOLLOWERS, faults(LATE_CRASH)];
  expect(violated('{ use: ./test.js }', lines, NeverVotesAgain)).toEqual(['fail', 'progress']);
});

it('the default limit follows the longest timeout of any node, whatever the settle phase is', () => {
  const limitOf = (...lines: readonly string[]) =>
    scenariosOf(['scenario: a', 'protocol: raft', ...lines].join('\n'))[0]!.expect.eventually[0]!.withinUs;
  expect(limitOf()).toBe(2_100_000);
  expect(limitOf('run: { settle: 500ms }', 'clients: { timeout: 5s }')).toBe(7_000_000);
  expect(limitOf('options: { n3: { electionTimeout: 61s..70s } }')).toBe(210_100_000);
  expect(limitOf('options: { n3: { electionTimeout: 10h } }')).toBe(3_600_100_000);
});

it("one detector's long timeout does not excuse the mistakes of another", () => {
  const options = 'options: { n2: { timeout: 8s }, n3: { timeout: 50ms } }';
  expect(violated('heartbeat', [options])).toEqual(['fail', 'eventual-strong-accuracy']);
});

it('the timeouts of single nodes do not lengthen the phases', () => {
  expect(scenarioWith('raft', [SLOW_FOLLOWERS]).run).toEqual(scenarioWith('raft', []).run);
});
