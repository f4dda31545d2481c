import type { Interval } from './intervals.ts';
import { criticalValue, twoSidedTail } from './student.ts';

/** The difference of two means (after − before), with its uncertainty. */
export interface Difference {
  readonly estimate: number;
  readonly standardError: number;
  readonly degrees: number;
}

/**
 * Performs a paired t-test. Both lists must be in the same order and have the same length, which must be at least 2.
 */
export function pairedDifference(before: readonly number[], after: readonly number[]): Difference {
  const differences = after.map((value, index) => value - before[index]!);
  return {
    estimate: mean(differences),
    standardError: Math.sqrt(varianceOfMean(differences)),
    degrees: differences.length - 1,
  };
}

/** Welch's t-test, which does not assume equal variances. Each list has at least 2 values. */
export function unpairedDifference(before: readonly number[], after: readonly number[]): Difference {
  const [a, b] = [varianceOfMean(before), varianceOfMean(after)];
  const degrees = (a + b) ** 2 / (a ** 2 / (before.length - 1) + b ** 2 / (after.length - 1));
  return {
    estimate: mean(after) - mean(before),
    standardError: Math.sqrt(a + b),
    degrees: a + b === 0 ? before.length + after.length - 2 : degrees,
  };
}

/**
 * Student's t-test, which estimates one variance from both lists. It suits a short list and a long one: Welch's test
 * trusts the variance of the short list, which is too small whenever that list lacks the rare high values.
 */
export function pooledDifference(before: readonly number[], after: readonly number[]): Difference {
  const degrees = before.length + after.length - 2;
  const variance = (squaresOf(before) + squaresOf(after)) / degrees;
  return {
    estimate: mean(after) - mean(before),
    standardError: Math.sqrt(variance / before.length + variance / after.length),
    degrees,
  };
}

/** The two-sided p-value of the hypothesis that the means are equal. */
export function pValueOf({ estimate, standardError, degrees }: Difference): number {
  return estimate === 0 ? 1 : twoSidedTail(estimate / standardError, degrees);
}

/** The confidence interval at the level 1 − `alpha`. */
export function intervalOf({ estimate, standardError, degrees }: Difference, alpha: number): Interval {
  const half = standardError === 0 ? 0 : criticalValue(alpha, degrees) * standardError;
  return { low: estimate - half, high: estimate + half };
}

/**
 * Returns the mean. The result is exact if all values are equal, so rounding errors cannot make a constant metric
 * appear to change.
 */
export function mean(values: readonly number[]): number {
  const first = values[0]!;
  return first + values.reduce((sum, value) => sum + (value - first), 0) / values.length;
}

function varianceOfMean(values: readonly number[]): number {
  return squaresOf(values) / (values.length - 1) / values.length;
}

/** The sum of the squared distances from the mean. */
function squaresOf(values: readonly number[]): number {
  const centre = mean(values);
  return values.reduce((sum, value) => sum + (value - centre) ** 2, 0);
}
