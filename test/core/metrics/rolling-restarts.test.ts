import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { scenarioOf } from '../runner/scenario-of.ts';

function worstOf(metric: string, lines: string): number {
  const { metrics } = runSeed(scenarioOf(`nodes: 3\nrun: { for: 8s, settle: 1s }\n${lines}`), 1).result;
  return Math.max(...metrics[metric]!.map(({ value }) => value!));
}

describe('a deployment that only restarts nodes', () => {
  const LOSSY = 'network: { loss: 5% }';

  it('is not blamed for stalls after its last node is back, unlike one that changes a setting', () => {
    const recoveryUs = (more: string) =>
      worstOf('recovery-time', `${LOSSY}\nfaults: [{ at: 2s, deploy: follower, graceful: true${more} }]`);
    expect(recoveryUs('')).toBeLessThan(recoveryUs(', set: { heartbeat: 50ms }'));
  });

  it('is blamed for the failover that its last restart causes', () => {
    expect(worstOf('recovery-time', 'faults: [{ at: 2s, deploy: leader, down: 1s }]')).toBeGreaterThan(150_000);
  });

  it('has caught up long before the settle phase', () => {
    expect(worstOf('catch-up-time', 'faults: [{ at: 1s, deploy: all, down: 200ms }]')).toBeLessThan(500_000);
  });
});
