import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { asStoredBy } from '../../operations/store/migrations/as-stored.ts';

const SECOND_US = 1_000_000;
const PARTITION = '{ at: 45s, partition: [[n1], [n2]], for: 150s }';

describe.each(['on', 'quorum'])('the preset patroni with synchronous_mode %s', (mode) => {
  function run(faults: string, release?: string) {
    const text = `scenario: silent-standby
protocol: { preset: patroni, synchronous_mode: '${mode}' }
nodes: 2
clients: { count: 1, rate: 1/s, mix: { write: 1 } }
run: { for: 240s, start: 0 }
faults: [${faults}]`;
    const { scenarios } = loadScenarios({
      file: 'test.yaml',
      text: asStoredBy(release, text),
      registry: defaultRegistry(),
    });
    const { hash, marks, metrics, violations } = runSeed(scenarios[0]!, 1).result;
    expect(violations).toEqual([]);
    return { hash, marks, outageSeconds: metrics['longest-outage']![0]!.value! / SECOND_US };
  }

  it('accepts writes again after wal_sender_timeout and at most one loop_wait', () => {
    const { outageSeconds } = run(PARTITION);
    expect(outageSeconds).toBeGreaterThanOrEqual(60);
    expect(outageSeconds).toBeLessThan(75);
  });

  it('does not promote the standby that it has dropped', () => {
    expect(run(`${PARTITION}, { at: 160s, crash: n1, for: 70s }`).marks).not.toContain('primary-replaced');
  });

  it('waits for the standby in a run that 0.8.0 stored', () => {
    expect(run(PARTITION, '0.8.0').outageSeconds).toBeGreaterThanOrEqual(150);
  });

  it('runs as 0.8.0 did if the timeout does not expire', () => {
    const short = PARTITION.replace('150s', '40s');
    expect(run(short).hash).toBe(run(short, '0.8.0').hash);
  });
});
