import { expect, it } from 'vitest';
import { metricsOf } from './cost.ts';

/** Returns the mean number of gossip rounds until an update has reached all nodes. */
function rounds(nodes: number): number {
  const metrics = metricsOf('test/fidelity/multi-primary-gossip.yaml', `nodes=${nodes}`);
  return metrics['convergence-time']!.mean / 100;
}

it('needs fewer than log₂ n rounds of gossip, and at most one more for twice as many nodes', () => {
  const [eight, sixteen, thirtyTwo] = [8, 16, 32].map(rounds) as [number, number, number];
  expect(eight).toBeLessThan(3);
  expect(sixteen - eight).toBeGreaterThan(0.25);
  expect(sixteen - eight).toBeLessThan(1);
  expect(thirtyTwo - sixteen).toBeLessThan(1);
});
