import { DURATION, parseQuantity } from '../../scenario/fields/quantity.js';

/** Formats microseconds as in a scenario file: `2101ms`, `3s`. */
export function asDuration(timeUs: number): string {
  if (timeUs === Number.POSITIVE_INFINITY) return 'forever';
  if (timeUs % 1_000_000 === 0) return `${timeUs / 1_000_000}s`;
  return timeUs % 1000 === 0 ? `${timeUs / 1000}ms` : `${timeUs}us`;
}

/** Converts a plain duration to microseconds. Returns null for a range or any other value. */
export function durationOf(value: unknown): number | null {
  const parsed = typeof value === 'string' ? parseQuantity(value, DURATION) : null;
  if (value === 0) return 0;
  return parsed?.ok ? parsed.value : null;
}
