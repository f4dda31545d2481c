import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { asStoredBy } from '../../operations/store/migrations/as-stored.ts';

const SECOND_US = 1_000_000;

function run(text: string, { seed = 1, release }: { seed?: number; release?: string } = {}) {
  const source = {
    file: 'test.yaml',
    text: asStoredBy(release, `scenario: test\n${text}`),
    registry: defaultRegistry(),
  };
  const { marks, metrics, operations, violations } = runSeed(loadScenarios(source).scenarios[0]!, seed).result;
  expect(violations).toEqual([]);
  const outageSeconds = metrics['longest-outage']![0]!.value! / SECOND_US;
  return { marks, operations, outageSeconds, leaderChanges: metrics['leader-changes']![0]!.value };
}

// https://github.com/patroni/patroni/issues/2167
describe('a Patroni primary that has demoted itself', () => {
  // With a common start, the outage begins just before a loop.
  const storeDown = (settings: string, times: string) => `protocol: { preset: patroni, ${settings} }
clients: { count: 1, rate: 2/s, mix: { write: 1 } }
run: { for: 80s, settle: 0, start: 0 }
faults: [{ isolate: view1, ${times} }]`;
  const brief = storeDown('', 'at: 39900ms, for: 10300ms');

  it.each([1, 2, 3, 4])('keeps its lock if the store returns before ttl (seed %i)', (seed) => {
    const { marks, leaderChanges, outageSeconds } = run(brief, { seed });
    expect(marks).toContain('primary-demoted-itself');
    expect(leaderChanges).toBe(0);
    expect(outageSeconds).toBeLessThan(1.5);
  });

  it('sleeps for the rest of loop_wait if retry_timeout is shorter', () => {
    // The primary demotes itself at 43 s, and its next loop begins at 50 s.
    const { outageSeconds } = run(storeDown('retry_timeout: 3', 'at: 39900ms, for: 4s'));
    expect(outageSeconds).toBeGreaterThan(6);
    expect(outageSeconds).toBeLessThan(7.5);
  });

  it('waits for a whole loop_wait in a run that 0.8.0 stored', () => {
    expect(run(brief, { release: '0.8.0' }).outageSeconds).toBeGreaterThan(9);
  });
});

// https://github.com/patroni/patroni/issues/2019
describe.each(['on', 'quorum'])('a write to Patroni in strict mode %s, without a standby', (mode) => {
  const text = `protocol: { preset: patroni, synchronous_mode: '${mode}', synchronous_mode_strict: true }
nodes: 2
clients: { count: 1, think: 5s, mix: { write: 1 }, timeout: 200s, retry: { attempts: 1 } }
run: { for: 120s, settle: 0 }
faults: [{ at: 41s, stop: n2, for: 60s }]`;

  it('waits, and succeeds when the standby returns', () => {
    const { marks, operations, outageSeconds } = run(text);
    expect(marks).not.toContain('too-few-in-sync');
    // The client's first request may arrive before there is a primary.
    expect(operations.fail + operations.info).toBeLessThanOrEqual(1);
    expect(outageSeconds).toBeGreaterThan(50);
    expect(outageSeconds).toBeLessThan(61);
  });

  it('is rejected in a run that 0.8.0 stored', () => {
    expect(run(text, { release: '0.8.0' }).marks).toContain('too-few-in-sync');
  });
});

// https://github.com/tikv/pd/issues/11236
describe('adding a stopped member to etcd', () => {
  const growth = (nodes: number, changes = ['add']) => `protocol: { preset: etcd }
nodes: ${nodes}
clients: { count: 1, rate: 5/s, mix: { write: 1 } }
run: { for: 20s, settle: 0 }
faults:
  - { at: 4s, kill: n${nodes + 1}, for: 11s }
${changes.map((change, index) => `  - { at: ${5 + index}s, reconfigure: { ${change}: n${nodes + 1} } }`).join('\n')}`;

  it('stops a cluster of one until the new member runs', () => {
    const { outageSeconds } = run(growth(1));
    expect(outageSeconds).toBeGreaterThan(9.5);
    expect(outageSeconds).toBeLessThan(13);
  });

  it('does not stop a cluster of two', () => {
    expect(run(growth(2)).outageSeconds).toBeLessThan(1);
  });

  it('is harmless as a learner, which is promoted only after it has caught up', () => {
    const { marks, outageSeconds } = run(growth(1, ['addLearner', 'promote']));
    expect(outageSeconds).toBeLessThan(1);
    expect(marks).toContain('server-caught-up');
  });

  it('waits for the member to catch up in a run that 0.8.0 stored', () => {
    expect(run(growth(1), { release: '0.8.0' }).outageSeconds).toBeLessThan(1);
  });
});
