import { describe, expect, it } from 'vitest';
import { hardCase } from './scenario-of.ts';

/** Returns the time of each node's first heartbeat. */
function firstBeats(run: string, seed: number): readonly number[] {
  const { trace } = hardCase(seed, 'protocol: { use: phi-accrual, period: 100ms }', 'nodes: 5', run);
  return ['n1', 'n2', 'n3', 'n4', 'n5'].map(
    (name) => trace.find(({ kind, from }) => kind === 'send' && from === name)!.timeUs,
  );
}

describe('run.start', () => {
  it('staggers the start of the nodes by seed', () => {
    expect(new Set(firstBeats('run: { for: 1s }', 1)).size).toBe(1);
    const [one, other] = [1, 2].map((seed) => firstBeats('run: { for: 1s, start: 0..100ms }', seed));
    expect(new Set([...one!, ...other!]).size).toBe(10);
    expect(Math.max(...one!) - Math.min(...one!)).toBeLessThanOrEqual(100_000);
    expect(firstBeats('run: { for: 1s, start: 0..100ms }', 1)).toEqual(one);
  });

  it('has no effect if it is 0, and does not change other random streams', () => {
    const crash = 'faults: [{ at: 500ms..1s, crash: any, for: 100ms..500ms }]';
    const run = (start: string) => hardCase(1, 'protocol: raft', `run: { for: 2s${start} }`, crash).result;
    expect(run(', start: 0').hash).toBe(run('').hash);
    const spread = run(', start: 0..1ms');
    expect(spread.hash).not.toBe(run('').hash);
    expect(spread.faults).toEqual(run('').faults);
  });

  it('a node that is down at its start time starts when the fault ends', () => {
    const { trace, result } = hardCase(
      1,
      'protocol: raft',
      'nodes: 3',
      'run: { for: 2s, start: 500ms }',
      'faults: [{ at: 100ms, crash: n1, for: 1s }]',
    );
    const awake = (name: string) =>
      trace.find(({ node, kind }) => node === name && /^(timeout|cell|append)$/.test(kind))!.timeUs;
    expect(awake('n2')).toBeGreaterThanOrEqual(500_000);
    expect(awake('n2')).toBeLessThan(1_100_000);
    expect(awake('n1')).toBeGreaterThanOrEqual(1_100_000);
    expect(result.violations).toEqual([]);
  });
});
