import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/runner/run.js';
import { resultOfSeed } from '../../src/runner/sweep/sweep.js';
import { scenarioOf } from '../presets/run.js';
import { sized } from '../size.js';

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

  it('is named if correct servers miss the deadline of progress on a lossy network', () => {
    expect(outcomeOf('5s', lossy)).toEqual({ verdict: 'fail', hasRemark: true });
  });

  it.each([
    ['a shorter timeout', '200ms', lossy],
    ['no deadline', '5s', `${lossy}\nexpect: { eventually: [{ progress: true, within: forever }] }`],
  ])('is no problem with %s, as the remedy says', (_remedy, timeout, rest) => {
    expect(outcomeOf(timeout, rest)).toEqual({ verdict: 'pass', hasRemark: false });
  });

  it('is not named if the network loses nothing', () => {
    const rest = 'faults: [{ at: 500ms, crash: all, for: forever }]\nexpect: { eventually: [progress] }';
    expect(outcomeOf('5s', rest)).toEqual({ verdict: 'fail', hasRemark: false });
  });
});

it('a lost request in the control does not count as a stop, even with a timeout of seconds', () => {
  const scenario = scenarioOf(`protocol: primary-backup
clients: { count: 2, rate: 5/s, timeout: 3s }
network: { loss: 5% }
faults: [{ at: 2s, crash: primary, for: forever }]
expect: { eventually: [{ progress: true, within: forever }] }`);
  // The control of seed 8 loses a retry, and that of seed 65 loses a request to the view service.
  for (const seed of sized([8, 65], SEEDS)) {
    const { verdict, facts = [] } = runSeed(scenario, seed).result;
    expect([seed, verdict, facts.filter(({ kind }) => kind === 'same-in-control')]).toEqual([seed, 'pass', []]);
  }
});

it('a run without faults retries for as long as a control does', () => {
  const scenario = scenarioOf(`protocol: raft
nodes: 3
clients: { count: 2, rate: 5/s, timeout: 3s }
network: { loss: 15% }
expect: { eventually: [{ progress: true, within: forever }] }`);
  for (const seed of SEEDS.slice(0, sized(8, 100))) {
    const { facts = [] } = runSeed(scenario, seed).result;
    expect([seed, facts.filter(({ kind }) => kind === 'same-in-control')]).toEqual([seed, []]);
  }
});

it('a failure states a default deadline that ends after the run', () => {
  const scenario = scenarioOf(`protocol: { use: primary-backup, pingInterval: 1s, deadAfter: 5s, minInSync: 3 }
clients: { count: 1, rate: 2/s }
faults: [{ at: 9s, crash: backup, for: forever }]`);
  const { diagnostics } = resultOfSeed(scenario, runSeed(scenario, 1).result);
  expect(diagnostics.map(({ message }) => message).join('\n')).toContain('the default deadline of progress is 15 s');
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
expect: { eventually: [{ progress: true, within: forever }] }`);
  const { obstacle = '' } = runSeed(scenario, 4).result.explanation ?? {};
  expect(obstacle.includes('stayed in doubt')).toBe(isInDoubt);
});
