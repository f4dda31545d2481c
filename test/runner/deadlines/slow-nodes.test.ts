// A default deadline allows for the timeouts of single nodes. The rule is in docs/reference/liveness.md.
import { describe, expect, it } from 'vitest';
import { raft } from '../../../src/protocols/consensus/raft/index.js';
import { Raft } from '../../../src/protocols/consensus/raft/raft.js';
import { runSeed } from '../../../src/runner/run.js';
import { scenariosOf } from '../scenario-of.js';
import { faults } from './checked.js';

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

describe('a long timeout that only keeps a node from leading', () => {
  const fiveWith = (...lines: readonly string[]) =>
    scenariosOf(['scenario: steered', 'protocol: raft', 'nodes: 5', 'run: { for: 3s }', ...lines].join('\n'))[0]!;
  const STEERED = `options: { n5: ${SLOW} }`;

  it.each([
    ['none', 'pass'],
    ['timeout-not-randomised', 'fail'],
  ])('does not excuse the split votes of the others (bug %s)', (bug, verdict) => {
    const lines = ['network: { latency: 5..6ms }', 'disk: { sync: 0 }', faults('{ at: 2s, crash: all }')];
    expect(runSeed(fiveWith(`bug: ${bug}`, STEERED, ...lines), 1).result.verdict).toBe(verdict);
  });

  it.each([
    ['crash: leader', false],
    ['crash: [n1, n2]', true],
    ['crash: minority', true],
    ['crash: leader, repeatEvery: 1s, times: 2', true],
  ])('counts only if the majority may need that node (%s)', (fault, counts) => {
    const { eventually } = fiveWith(STEERED, faults(`{ at: 1s, ${fault}, for: forever }`)).expect;
    expect(eventually[0]!.graceUs !== undefined).toBe(counts);
  });
});

it("one detector's long timeout does not excuse the mistakes of another", () => {
  const options = 'options: { n2: { timeout: 8s }, n3: { timeout: 50ms } }';
  expect(violated('heartbeat', [options])).toEqual(['fail', 'eventual-strong-accuracy']);
});

it.each([
  ['none', []],
  ['own-pause-counted', ['fail', 'strong-completeness']],
])("a dead detector's long timeout does not excuse a late detection (bug %s)", (bug, expected) => {
  const lines = [
    `bug: ${bug}`,
    'options: { n3: { acceptablePause: 5s } }',
    faults('{ at: 500ms, pause: n1, for: 3300ms }', '{ at: 3990ms, crash: n3, for: forever }'),
  ];
  expect(violated('{ use: phi-accrual, acceptablePause: 100ms }', lines)).toEqual(expected);
});

it('a timeout that keeps a node from ever acting does not lengthen the deadline', () => {
  const { eventually } = scenarioWith('raft', ['options: { n3: { electionTimeout: 1h } }', faults(LATE_CRASH)]).expect;
  expect(eventually).toEqual(scenarioWith('raft', [faults(LATE_CRASH)]).expect.eventually);
});

it('the timeouts of single nodes do not lengthen the phases', () => {
  expect(scenarioWith('raft', [SLOW_FOLLOWERS]).run).toEqual(scenarioWith('raft', []).run);
});
