import { printable, withCommas } from '../report/terminal/text.js';
import type { Statistics } from '../runner/result.js';

/** The placeholder for a statistic that has no samples. */
export const missing = '–';
/** The placeholder for an interval that was still in progress at the end of the run. */
export const never = '∞';

/** Formats a duration without rounding, such as `18 s`, `412 ms`, `2.31 s` or `500 µs`. */
export function duration(microseconds: number): string {
  const size = Math.abs(microseconds);
  if (size >= 1_000_000) return `${microseconds / 1_000_000} s`;
  if (size >= 1_000 || size === 0) return `${microseconds / 1_000} ms`;
  return `${microseconds} µs`;
}

/** Formats a point in time to the millisecond, such as `2.310 s`. */
export function moment(microseconds: number): string {
  return `${(microseconds / 1_000_000).toFixed(3)} s`;
}

/** Formats a metric value with its unit. Times are given in milliseconds, and fractions range from 0 to 1. */
export function figure(value: number | null, unit: Statistics['unit']): string {
  if (value === null) return missing;
  if (value === Number.POSITIVE_INFINITY) return never;
  if (unit === 'ms') return time(value);
  if (unit === 'share') return share(value);
  return unit === 'count' ? number(value) : `${number(value)} /s`;
}

/** Returns a suffix that says what a rate is per, such as ` per node`, or an empty string. */
export function perInWords(per: string | undefined): string {
  return per === undefined ? '' : ` per ${printable(per)}`;
}

/** Formats a time with three significant digits, such as `612 µs`, `6.12 ms`, `612 ms` or `1.20 s`. */
function time(milliseconds: number): string {
  const { scale, suffix } = timeUnit(milliseconds, milliseconds);
  return `${threeDigits(milliseconds * scale)} ${suffix}`;
}

/** A unit shared by all the times in a table row, so that the times are easy to compare. */
export interface TimeUnit {
  readonly scale: number;
  readonly suffix: 'µs' | 'ms' | 's';
}

/** Chooses the unit for values from `low` to `high` milliseconds. */
export function timeUnit(low: number, high: number): TimeUnit {
  if (low >= 999.5 || high >= 9_999.5) return { scale: 0.001, suffix: 's' };
  if (high > 0 && high < 0.9995) return { scale: 1_000, suffix: 'µs' };
  return { scale: 1, suffix: 'ms' };
}

/** Formats a number with at least three significant digits, such as `4.02`, `61.2`, `612` or `1,203`. */
export function threeDigits(value: number): string {
  const size = Math.abs(value);
  if (size >= 999.5) return withCommas(Math.round(value));
  if (size >= 99.95 || Number.isInteger(value)) return value.toFixed(0);
  return value.toFixed(size >= 9.995 ? 1 : 2);
}

/**
 * Formats a fraction as a percentage, such as `99.98 %` or `126 %`. A value is never rounded up or down to exactly 0 %
 * or 100 %.
 */
export function share(value: number): string {
  const percent = value * 100;
  if (percent >= 100.5) return `${threeDigits(percent)} %`;
  const whole = Math.round(percent);
  if (value === 0 || value === 1 || (Math.abs(percent - whole) < 1e-9 && whole % 100 !== 0)) return `${whole} %`;
  for (const decimals of [1, 2, 3]) {
    const text = percent.toFixed(decimals);
    if (Number(text) > 0 && Number(text) < 100) return `${text} %`;
  }
  return percent > 99 ? 'over 99.999 %' : 'under 0.001 %';
}

/** Formats a count or a mean of counts, such as `3`, `1,203`, `5.9` or `0.031`. */
export function number(value: number): string {
  if (Number.isInteger(value)) return withCommas(value);
  const size = Math.abs(value);
  if (size >= 100) return withCommas(Math.round(value));
  return size >= 1 ? value.toFixed(1) : String(Number(value.toPrecision(2)));
}
