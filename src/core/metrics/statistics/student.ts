// Student's t distribution. The degrees of freedom may be fractional, as in Welch's test.

/** The probability of a value at least as far from zero as `t`. */
export function twoSidedTail(t: number, degrees: number): number {
  if (!Number.isFinite(t)) return 0;
  const sum = degrees + t * t;
  return incompleteBeta(degrees / sum, (t * t) / sum, degrees / 2, 0.5);
}

/** The inverse of `twoSidedTail`: the positive `t` whose tails have the probability `alpha`. */
export function criticalValue(alpha: number, degrees: number): number {
  let [low, high] = [0, 1];
  while (twoSidedTail(high, degrees) > alpha) [low, high] = [high, high * 2];
  for (let step = 0; step < 50; step += 1) {
    const middle = (low + high) / 2;
    if (twoSidedTail(middle, degrees) > alpha) low = middle;
    else high = middle;
  }
  return high;
}

/**
 * The regularised incomplete beta function, from its continued fraction.
 *
 * @param rest 1 − x, which the caller can compute without cancellation
 */
function incompleteBeta(x: number, rest: number, a: number, b: number): number {
  if (x === 0) return 0;
  // The continued fraction converges quickly only if x is below this threshold.
  if (x > (a + 1) / (a + b + 2)) return 1 - incompleteBeta(rest, x, b, a);
  const factor = Math.exp(a * Math.log(x) + b * Math.log(rest) + logGamma(a + b) - logGamma(a) - logGamma(b)) / a;
  let [fraction, numerators, denominators] = [1, 1, 0];
  for (let term = 1; term < 10_000; term += 1) {
    const m = Math.floor(term / 2);
    const top = term % 2 === 0 ? m * (b - m) : -(a + m) * (a + b + m);
    const coefficient = (top * x) / ((a + term - 1) * (a + term));
    denominators = 1 / (1 + coefficient * denominators);
    numerators = 1 + coefficient / numerators;
    fraction *= numerators * denominators;
    if (Math.abs(numerators * denominators - 1) < 1e-15) break;
  }
  return factor / fraction;
}

/** Uses Stirling's series, after increasing the argument until four terms are accurate enough. */
function logGamma(x: number): number {
  if (x < 20) return logGamma(x + 1) - Math.log(x);
  const series = 1 / (12 * x) - 1 / (360 * x ** 3) + 1 / (1260 * x ** 5) - 1 / (1680 * x ** 7);
  return (x - 0.5) * Math.log(x) - x + Math.log(2 * Math.PI) / 2 + series;
}
