import { describe, expect, it } from 'vitest';
import { metricsOf } from './cost.ts';

const FILE = 'test/fidelity/zab-cost.yaml';

describe('Zab in the steady state, one update in flight', () => {
  it.each([3, 5, 7])(
    'sends 3(n-1) messages per broadcast with %i servers, and replies after one round trip',
    (nodes) => {
      const metrics = metricsOf(FILE, `nodes=${nodes}`, `clients.ask=[n${nodes}]`);
      const { 'messages-per-operation': messages, 'heartbeats-per-operation': heartbeats } = metrics;
      const cost = messages!.mean - heartbeats!.mean;
      // The initial election is amortised over about 1,200 broadcasts.
      expect(cost).toBeGreaterThanOrEqual(3 * (nodes - 1));
      expect(cost).toBeLessThan(3 * (nodes - 1) * 1.01);
      // One round trip, plus two delays to and from the client.
      expect(metrics['operation-latency']).toMatchObject({ min: 40, p50: 40 });
    },
  );
});
