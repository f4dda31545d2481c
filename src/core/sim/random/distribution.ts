/**
 * A probability distribution, represented by its quantile function. Sampling a value consumes one uniform random
 * number, so every message consumes the same amount of randomness regardless of the distribution. Durations are in
 * microseconds.
 */
export interface Distribution {
  readonly name: 'constant' | 'uniform' | 'exponential' | 'normal' | 'lognormal';
  /** The smallest possible value. */
  readonly min: number;
  /** The largest possible value, or Infinity if the distribution is unbounded. */
  readonly max: number;
  readonly mean: number;
  /** For a uniform integer distribution, the number of possible values starting at `min`. */
  readonly choices?: number;
  /** Returns the value below which a fraction `u` of all draws fall, for `u` in [0, 1). */
  quantile(u: number): number;
}
