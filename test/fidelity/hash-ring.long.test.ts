import { describe, expect, it } from 'vitest';
import { sized } from '../size.ts';
import { metricsOf } from './cost.ts';

/** Bounds on the ratio of the simulated value to the published one. */
const within = (share: number) => ({ atLeast: 1 - share, atMost: 1 + share });

function expectClose(simulated: number, published: number, { atLeast, atMost }: ReturnType<typeof within>): void {
  expect(simulated / published).toBeGreaterThan(atLeast);
  expect(simulated / published).toBeLessThan(atMost);
}

describe('a hash ring', () => {
  it.each(sized([3], [3, 9]))('of %i nodes moves the expected fraction of keys to a new node', (nodes) => {
    const { 'keys-moved': moved } = metricsOf('test/fidelity/hash-ring-join.yaml', `nodes=${nodes}`);
    expect(moved!.count).toBe(50);
    expectClose(moved!.mean, 1 / (nodes + 1), within(0.05));
  });

  it.each(sized([16], [1, 16]))(
    'has the load deviation of random spacings on a circle, with %i virtual nodes',
    (virtual) => {
      const nodes = 10;
      const { 'load-deviation': deviation } = metricsOf(
        'test/fidelity/hash-ring-load.yaml',
        `protocol.virtualNodes=${virtual}`,
      );
      expectClose(deviation!.mean, Math.sqrt((nodes - 1) / (nodes * virtual + 1)), within(0.08));
    },
  );
});
