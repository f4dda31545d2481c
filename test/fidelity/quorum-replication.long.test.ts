import { describe, expect, it } from 'vitest';
import { metricsOfVariant } from './cost.ts';

const FILE = 'test/fidelity/quorum-replication-cost.yaml';

const among = (replicas: number): readonly string[] => {
  const majority = Math.floor(replicas / 2) + 1;
  return [
    `nodes=${replicas}`,
    `protocol.replicas=${replicas}`,
    `protocol.read=${majority}`,
    `protocol.write=${majority}`,
  ];
};

describe('quorum replication, one operation at a time', () => {
  it.each([3, 5, 7])('writes in two phases of n requests and n responses with %i replicas', (replicas) => {
    const metrics = metricsOfVariant(FILE, 'writes', ...among(replicas));
    expect(metrics['messages-per-operation']).toMatchObject({ count: 2, min: 4 * replicas, max: 4 * replicas });
    // Two delays to and from the client, plus two round trips.
    expect(metrics['operation-latency']).toMatchObject({ min: 60, max: 60 });
  });

  it('reads in one phase if all responses match', () => {
    const metrics = metricsOfVariant(FILE, 'reads', ...among(5));
    expect(metrics['messages-per-operation']).toMatchObject({ min: 10, max: 10 });
    expect(metrics['operation-latency']).toMatchObject({ min: 40, max: 40 });
  });
});
