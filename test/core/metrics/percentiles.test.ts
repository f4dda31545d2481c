import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { percentileOf, percentOf } from '../../../src/core/metrics/statistics/statistics.ts';
import { library } from '../../api/built.ts';

it('reads the usual spellings of a percentile', () => {
  const names = ['p0', 'p1', 'p0.1', 'p95', 'p99.9', 'p999', 'p9999', 'p100', 'p101', 'p250', 'p', 'p9.'];
  expect(names.map(percentOf)).toEqual([0, 1, 0.1, 95, 99.9, 99.9, 99.99, 100, null, null, null, null]);
});

it('is the smallest sample that the given fraction of samples does not exceed', async () => {
  const counts = fc.oneof(fc.integer({ min: 1, max: 300 }), fc.constant(1000));
  const property = fc.property(counts, fc.integer({ min: 0, max: 1000 }), (count, permille) => {
    const values = Float64Array.from({ length: count }, (_, index) => index + 1);
    const expected = values.find((value) => value * 1000 >= permille * count);
    expect(percentileOf({ values, counts: values.map(() => 1) }, permille / 10, 'count')).toBe(expected);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

it('checks a bound on any percentile, over a list of seeds', async () => {
  const latencies: number[] = [];
  const seeds: number[] = [];
  const metrics = { 'operation-latency.p97.5': { atMost: '1ms' } };
  const { scenarios } = await library.run(
    { scenario: 'a', protocol: 'raft', run: { for: '1s' }, expect: { metrics } },
    {
      seeds: '9,1,4..5',
      onRun: (run) => {
        seeds.push(run.seed);
        latencies.push(...run.latencies);
      },
    },
  );
  const expectedUs = latencies.sort((a, b) => a - b)[Math.ceil((latencies.length * 975) / 1000) - 1]!;
  const bound = scenarios[0]!.expectations.find(({ kind }) => kind === 'metric')!;
  expect(seeds).toEqual([1, 4, 5, 9]);
  expect(bound.verdict).toBe('fail');
  expect(Number.parseFloat(bound.detail)).toBeCloseTo(expectedUs / 1000, 0);
});
