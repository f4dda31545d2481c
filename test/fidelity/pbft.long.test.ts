import { describe, expect, it } from 'vitest';
import { metricsOf } from './cost.ts';

const FILE = 'test/fidelity/pbft-cost.yaml';

describe('PBFT, one request at a time', () => {
  it.each([
    [1, 29],
    [2, 92],
    [3, 191],
  ])('with f = %i costs %i messages and five delays', (faulty, messages) => {
    const replicas = 3 * faulty + 1;
    const metrics = metricsOf(FILE, `nodes=${replicas}`);
    // The metric counts only messages between servers, so subtract the request and each replica's reply.
    const among = messages - 1 - replicas;
    expect(metrics['messages-per-operation']).toMatchObject({ count: 2, min: among, max: among });
    expect(metrics['operation-latency']).toMatchObject({ min: 50, max: 50 });
  });
});
