import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { hardCase, scenariosOf } from './scenario-of.ts';

/** Returns the detection time per fault in milliseconds, or null if the fault was not detected. */
function detection(...faults: readonly string[]) {
  const lines = ['protocol: heartbeat', 'nodes: 3', 'run: { for: 10s, settle: 3s }', 'faults:'];
  const { result } = hardCase(1, ...lines, ...faults.map((fault) => `  - ${fault}`));
  return (result.metrics['detection-time'] ?? []).map(({ value, fault }) => [
    fault,
    value === null ? null : Math.round(value / 1000),
  ]);
}

describe('the detection time of a detector', () => {
  it('for an undetected fault is not taken from a later fault', () => {
    const [first, second] = detection('{ at: 2010ms, crash: n1, for: 5ms }', '{ at: 8s, crash: n1, for: forever }');
    expect(first).toEqual([0, null]);
    expect(second![1]).toBeLessThanOrEqual(200);
  });

  it('keeps running if another fault keeps the node down', () => {
    const [first] = detection('{ at: 2010ms, crash: n1, for: 5ms }', '{ at: 2012ms, crash: n1, for: 1s }');
    expect(first![1]).toBeLessThanOrEqual(200);
  });

  it('is zero if the node was already suspected', () => {
    const late = '{ at: 2s, link: { from: n1, to: all }, delay: 5s, for: forever }';
    expect(detection(late, '{ at: 4500ms, crash: n1, for: forever }')).toEqual([[1, 0]]);
  });

  it('counts a crash in the middle of a handler', () => {
    const [[fault, ms] = []] = detection('{ when: { send: Heartbeat, from: n2, nth: 21 }, crash: n2, for: 1s }');
    expect(fault).toBe(0);
    expect(ms).toBeLessThanOrEqual(200);
  });

  it('has no sample if no node is left to detect the fault', () => {
    expect(detection('{ at: 5010ms, crash: all, for: 2s }')).toEqual([]);
  });
});

describe('a crash of the leader in the middle of its handler', () => {
  it.each(['raft', 'multi-paxos'])('counts as a leader fault in %s', (protocol) => {
    const send = protocol === 'raft' ? 'AppendEntries' : 'Decided';
    const { result } = hardCase(
      1,
      `protocol: ${protocol}`,
      'nodes: 3',
      'run: { for: 5s, settle: 2s }',
      `faults: [{ when: { send: ${send}, from: leader, nth: 30 }, crash: leader, for: 1s }]`,
    );
    for (const metric of ['detection-time', 'failover-time', 'recovery-time.leader']) {
      expect(result.metrics[metric]).toMatchObject([{ fault: 0, value: expect.any(Number) }]);
    }
    expect(result.metrics['recovery-time.other'] ?? []).toEqual([]);
  });
});

describe('accuracy', () => {
  const judged = (fault: string, rest = '') => {
    const lines = ['scenario: lossy', 'protocol: heartbeat', 'nodes: 5', 'run: { for: 6s, settle: 20s }'];
    const [scenario] = scenariosOf([...lines, `faults: [${fault}]`, rest].join('\n'));
    const sweep = new Sweep(scenario!, { seedsArePartial: false });
    for (let seed = 1; seed <= 3; seed += 1) sweep.add(runSeed(scenario!, seed).result);
    return sweep.finish().expectations.find(({ name }) => name === 'eventual-strong-accuracy')!.verdict;
  };
  const lossy = '{ at: 2s, link: { from: n1, to: n2 }, loss: 10%';

  it('is not checked if a fault drops messages forever', () => {
    expect(judged(`${lossy}, for: forever }`)).toBe('not-judged');
    expect(judged(`${lossy}, for: 3s }`)).toBe('pass');
  });
});

it('a member that is permanently declared dead need not be trusted again', () => {
  const { result } = hardCase(
    1,
    'protocol: { use: swim, rejoin: false }',
    'run: { for: 6s, settle: 3s }',
    'faults: [{ at: 2s, crash: n1, for: 2s }]',
  );
  expect(result.violations).toEqual([]);
});
