import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { resultOfSeed } from '../../../src/core/runner/sweep/sweep.ts';
import { scenarioOf } from '../../protocols/presets/run.ts';
import { sized } from '../../size.ts';

const REMARK = 'One lost request or response can therefore miss the deadline';
const SEEDS = Array.from({ length: 100 }, (_, index) => index + 1);

function outcomeOf(timeout: string, rest: string) {
  const text = `protocol: raft\nnodes: 3\nclients: { count: 3, rate: 5/s, timeout: ${timeout} }\nrun: { for: 1s }\n${rest}`;
  const scenario = scenarioOf(text);
  const { verdict, diagnostics } = resultOfSeed(scenario, runSeed(scenario, 1).result);
  return { verdict, hasRemark: diagnostics.some(({ message }) => message.includes(REMARK)) };
}

describe('the timeout of the clients', () => {
  const lossy = 'network: { loss: 10% }';
  const written = 'expect: { eventually: [{ progress: true, within: 2s, after: settle }] }';

  it('is named if correct servers miss a written limit of progress on a lossy network', () => {
    expect(outcomeOf('5s', `${lossy}\n${written}`)).toEqual({ verdict: 'fail', hasRemark: true });
  });

  it.each([
    ['a shorter timeout', '200ms', `${lossy}\n${written}`, 'pass'],
    // In this short run, every client still waits for its first response at the end.
    ['the default limit', '5s', `${lossy}\nexpect: { eventually: [progress] }`, 'inconclusive'],
  ])('causes no failure with %s, as the remedy says', (_remedy, timeout, rest, verdict) => {
    expect(outcomeOf(timeout, rest)).toEqual({ verdict, hasRemark: false });
  });

  it('is not named if the network loses nothing', () => {
    const rest = `faults: [{ at: 500ms, crash: all, for: forever }]\n${written}`;
    expect(outcomeOf('5s', rest)).toEqual({ verdict: 'fail', hasRemark: false });
  });
});

it.each([
  ['raft', 'nodes: 3\nclients: { count: 3, rate: 5/s, timeout: 5s }\nnetwork: { loss: 10% }\nrun: { for: 1s }'],
  ['primary-backup', 'clients: { count: 2, rate: 5/s, timeout: 3s }\nnetwork: { loss: 5% }\nrun: { for: 1s }'],
  [
    '{ use: raft, electionTimeout: 2500ms..2900ms, heartbeat: 500ms }',
    'nodes: 3\nclients: { count: 1, rate: 1/s, timeout: 6s }\nnetwork: { loss: 30% }\nrun: { for: 1s }',
  ],
])('%s meets the default deadline although lost messages hold up its clients for seconds', (protocol, rest) => {
  const scenario = scenarioOf(`protocol: ${protocol}\n${rest}`);
  for (const seed of SEEDS.slice(0, sized(5, 100))) {
    const { violations, eventually } = runSeed(scenario, seed).result;
    expect([seed, violations]).toEqual([seed, []]);
    expect(eventually[0]).toHaveLength(1);
  }
});

it('an abort meets a deadline that ends after the run, as it does within the run', () => {
  const scenario =
    scenarioOf(`protocol: { use: two-phase-commit, voteTimeout: 2m, decisionTimeout: 2m, lockTimeout: 36s }
nodes: 2
network: { latency: 6..24s }
clients: { count: 3, think: 6s, timeout: 4m, keys: 8 }
run: { for: 16m }`);
  for (const seed of SEEDS.slice(0, 10)) expect([seed, runSeed(scenario, seed).result.violations]).toEqual([seed, []]);
});

it.each([
  ['20s', 'the run ended before the deadline of this check'],
  ['1s', 'no node was down throughout'],
])("a detector's unchecked deadline of %s after a crash gives its reason", (within, reason) => {
  const scenario = scenarioOf(`protocol: heartbeat
faults: [{ at: 1s, crash: n1, for: 50ms }]
expect: { eventually: [{ strong-completeness: true, within: ${within}, after: crash }] }`);
  const { expectations } = resultOfSeed(scenario, runSeed(scenario, 1).result);
  expect(expectations.find(({ name }) => name === 'strong-completeness')!.detail).toContain(reason);
});

it('a failure states the whole default limit, even if that ends after the run', () => {
  const scenario = scenarioOf(`protocol: { use: primary-backup, pingInterval: 1s, deadAfter: 5s, minInSync: 3 }
clients: { count: 1, rate: 2/s }
faults: [{ at: 9s, crash: backup, for: forever }]`);
  expect(runSeed(scenario, 1).result.violations[0]!.message).toMatch(/^not within 15.1 s .* never recovered/);
});

it.each([
  ['locks that a lost decision has left', 'bug: does-not-resend', true],
  ['no locks if the decision is resent', '', false],
])('the cause of an outage on a lossy network names %s', (_case, bug, isInDoubt) => {
  const scenario = scenarioOf(`protocol: two-phase-commit
${bug}
clients: { count: 4, rate: 50/s, timeout: 2s }
network: { loss: 1% }
run: { for: 4s }
faults: [{ at: 1s, crash: coordinator, for: 1s }]
expect: { eventually: [] }`);
  const { obstacle = '' } = runSeed(scenario, 4).result.explanation ?? {};
  expect(obstacle.includes('stayed in doubt')).toBe(isInDoubt);
});
