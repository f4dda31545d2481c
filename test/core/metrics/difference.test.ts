import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  intervalOf,
  pairedDifference,
  pValueOf,
  unpairedDifference,
} from '../../../src/core/metrics/statistics/difference.ts';
import { criticalValue, twoSidedTail } from '../../../src/core/metrics/statistics/student.ts';
import scipy from './fixtures/t-tests.json' with { type: 'json' };

describe(`agreement with SciPy ${scipy.scipy}`, () => {
  it('of tail probabilities', () => {
    for (const [t, degrees, expected] of scipy.tails) expect(twoSidedTail(t!, degrees!) / expected!).toBeCloseTo(1, 8);
  });

  it('of critical values', () => {
    for (const [alpha, degrees, expected] of scipy.critical)
      expect(criticalValue(alpha!, degrees!) / expected!).toBeCloseTo(1, 8);
  });

  it('of paired and unpaired tests', () => {
    for (const { before, after, isPaired, p, low, high } of scipy.tests) {
      const difference = (isPaired ? pairedDifference : unpairedDifference)(before, after);
      expect(pValueOf(difference) / p).toBeCloseTo(1, 8);
      expect(intervalOf(difference, 0.001)).toEqual({ low: expect.closeTo(low, 6), high: expect.closeTo(high, 6) });
    }
  });
});

describe('a difference of means', () => {
  it('is significant exactly if its interval excludes zero', async () => {
    const values = fc.array(fc.integer({ min: 0, max: 50 }), { minLength: 2, maxLength: 20 });
    const property = fc.property(values, values, fc.nat(60), (before, after, shift) => {
      const shifted = after.map((value) => value + shift);
      const difference = unpairedDifference(before, shifted);
      const { low, high } = intervalOf(difference, 0.01);
      expect(pValueOf(difference) < 0.01).toBe(low > 0 || high < 0);
    });
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });

  it('is zero for a constant that has no exact binary form', () => {
    expect(pValueOf(unpairedDifference(Array(10).fill(0.1), Array(37).fill(0.1)))).toBe(1);
  });
});
