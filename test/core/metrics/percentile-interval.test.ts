import { describe, expect, it } from 'vitest';
import { percentileInterval, SeedSizes } from '../../../src/core/metrics/statistics/percentile-interval.ts';
import { SampleCounts } from '../../../src/core/metrics/statistics/sample-counts.ts';
import { randomStream } from '../../../src/core/sim/random/random.ts';

/** @param seeds the samples of each seed */
function intervalOf(seeds: readonly (readonly number[])[], percent: number, confidence = 0.95) {
  const sizes = new SeedSizes();
  const all = new SampleCounts();
  for (const samples of seeds) {
    sizes.add(samples.length);
    all.addMany(samples);
  }
  const pooled = { lowest: all.counted(), highest: all.counted(), count: all.count, unit: 'count' } as const;
  return percentileInterval(pooled, { percent, confidence }, Math.floor(sizes.effectiveSeeds));
}

const ranks = (count: number) => Array.from({ length: count }, (_, index) => [index + 1]);

describe('with one sample per seed', () => {
  it.each([
    [50, 0.95, 5],
    [90, 0.95, 29],
    [95, 0.95, 59],
    [99, 0.95, 299],
    [99.9, 0.95, 2995],
    [50, 0.99, 7],
    [90, 0.99, 44],
    [95, 0.99, 90],
    [99, 0.99, 459],
    [99.9, 0.99, 4603],
  ])('p%d has an upper limit at confidence %d from %d seeds on', (percent, confidence, seeds) => {
    expect(intervalOf(ranks(seeds - 1), percent, confidence).high).toBe(Number.POSITIVE_INFINITY);
    expect(intervalOf(ranks(seeds), percent, confidence).high).toBe(seeds);
    expect(intervalOf(ranks(seeds - 1), 100 - percent, confidence).low).toBe(Number.NEGATIVE_INFINITY);
    expect(intervalOf(ranks(seeds), 100 - percent, confidence).low).toBe(1);
  });

  it('gives the ranks of the usual tables', () => {
    expect(intervalOf(ranks(100), 50, 0.975)).toEqual({ low: 40, high: 61 });
    expect(intervalOf(ranks(93), 95).high).toBe(92);
    expect(intervalOf(ranks(92), 95).high).toBe(92);
  });
});

it('learns nothing from copies of a sample, or from seeds without samples', () => {
  const copies = ranks(100).map(([value]) => new Array<number>(7).fill(value!));
  expect(intervalOf([...copies, [], []], 90)).toEqual(intervalOf(ranks(100), 90));
});

describe('each limit holds in 95 % of simulated sweeps', () => {
  const SWEEPS = 1000;
  const SEEDS = 120;
  /** 5 %, plus two standard errors of the simulation. */
  const MOST_MISSES = 64;
  type Draw = () => number;
  const copies = (count: number, value: number) => new Array<number>(count).fill(value);

  // The pooled samples of every case are uniform from 0 to 1, so the true p90 is 0.9.
  it.each<[string, (draw: Draw) => number[], number]>([
    ['one sample per seed', (draw) => [draw()], 20],
    ['independent samples', (draw) => Array.from({ length: 4 }, draw), 0],
    ['identical samples within a seed', (draw) => copies(4, draw()), 20],
    ['unequal numbers of identical samples', (draw) => copies(Math.floor(draw() * 6), draw()), 10],
    ['a few large seeds', (draw) => copies(draw() < 0.1 ? 20 : 1, draw()), 0],
    // A quarter of the seeds have three samples each, and so supply the upper half of all samples.
    ['worse seeds with more samples', (draw) => (draw() < 0.25 ? copies(3, 0.5 + draw() / 2) : [draw() / 2]), 10],
  ])('with %s', (name, seedOf, leastMisses) => {
    const draw = randomStream('coverage', name);
    const sweep = () => Array.from({ length: SEEDS }, () => seedOf(draw));
    const intervals = Array.from({ length: SWEEPS }, () => intervalOf(sweep(), 90));
    const tooHigh = intervals.filter(({ low }) => low > 0.9).length;
    const tooLow = intervals.filter(({ high }) => high < 0.9).length;
    expect(Math.max(tooHigh, tooLow)).toBeLessThanOrEqual(MOST_MISSES);
    // Limits that never miss would be needlessly wide.
    expect(Math.min(tooHigh, tooLow)).toBeGreaterThanOrEqual(leastMisses);
  });
});
