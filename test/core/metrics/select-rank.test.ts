import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { selectRank } from '../../../src/core/metrics/statistics/select-rank.ts';

it('agrees with a sort at every rank, also if values repeat', async () => {
  const agrees = fc.property(fc.array(fc.nat(30), { minLength: 1, maxLength: 60, size: 'max' }), (values) => {
    const selected = values.map((_, rank) => selectRank(Float64Array.from(values), rank));
    expect(selected).toEqual(values.toSorted((a, b) => a - b));
  });
  await fc.assert(agrees, { seed: 1, numRuns: 200 });
});

it('finds the median of values that rise and then fall, where each pivot is the worst', () => {
  const values = Float64Array.from({ length: 2001 }, (_, index) => Math.min(index, 2000 - index));
  expect(selectRank(values, 1000)).toBe(500);
});
