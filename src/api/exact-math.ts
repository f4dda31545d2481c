import { exponential, naturalLog, normalQuantile } from '../core/sim/random/exact-math.ts';

/** Beyond this argument, e to its power is 0 or infinite. */
const LARGEST_EXPONENT = 746;
/** The last term of the sine's series that matters for angles up to π. */
const SINE_DEGREE = 29;
const TURN = 2 * Math.PI;

function log(x: number): number {
  if (x > 0) return x === Infinity ? x : naturalLog(x);
  return x === 0 ? -Infinity : Number.NaN;
}

function exp(x: number): number {
  if (Math.abs(x) > LARGEST_EXPONENT) return x > 0 ? Infinity : 0;
  return exponential(x);
}

function pow(base: number, exponent: number): number {
  if (!Number.isInteger(exponent)) return exp(exponent * log(base));
  if (exponent < 0) return 1 / pow(base, -exponent);
  if (exponent === 0) return 1;
  const root = pow(base, Math.floor(exponent / 2));
  return exponent % 2 === 0 ? root * root : root * root * base;
}

function sin(x: number): number {
  const rest = x % TURN;
  const angle = rest - TURN * Math.round(rest / TURN);
  let sum = 1;
  for (let k = SINE_DEGREE; k > 1; k -= 2) sum = 1 - (sum * angle * angle) / (k * (k - 1));
  return angle * sum;
}

/** Functions that give the same bits on every processor and version of Node, unlike their namesakes in `Math`. */
export const exactMath = Object.freeze({
  log,
  exp,
  pow,
  sin,
  cos: (x: number): number => (x === 0 ? 1 : sin(x + Math.PI / 2)),
  /** The quantile of the standard normal distribution. It is NaN unless 0 < p < 1. */
  normalQuantile: (p: number): number => (p > 0 && p < 1 ? normalQuantile(p) : Number.NaN),
});
