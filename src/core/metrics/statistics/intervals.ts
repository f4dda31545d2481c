/** A closed interval. */
export interface Interval {
  readonly low: number;
  readonly high: number;
}

/** The 97.5th percentile of the standard normal distribution, for a 95 % interval. */
const Z = 1.959963984540054;

/**
 * The 95 % score interval of a proportion (Wilson, JASA 22, 1927). Unlike the normal approximation, it stays within [0,
 * 1] and is informative if every trial succeeded: 200 of 200 gives at least 98.1 %.
 *
 * @param successes from 0 to `trials`
 * @param trials 0 gives the interval [0, 1]
 * @throws RangeError if `successes` is out of range
 */
export function wilsonInterval(successes: number, trials: number): Interval {
  if (!(successes >= 0 && successes <= trials)) {
    throw new RangeError(`expected between 0 and ${trials} successes, got ${successes}`);
  }
  if (trials === 0) return { low: 0, high: 1 };
  const share = successes / trials;
  const zz = (Z * Z) / trials;
  const centre = (share + zz / 2) / (1 + zz);
  const half = (Z * Math.sqrt((share * (1 - share)) / trials + zz / (4 * trials))) / (1 + zz);
  // In these cases the bounds are exactly 0 or 1, so avoid rounding errors.
  return {
    low: successes === 0 ? 0 : Math.max(0, centre - half),
    high: successes === trials ? 1 : Math.min(1, centre + half),
  };
}
