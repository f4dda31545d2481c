import { DURATION, parseQuantity } from '../../../core/scenario/fields/quantity.ts';

/** Converts a plain duration to microseconds. Returns null for a range or any other value. */
export function durationOf(value: unknown): number | null {
  const parsed = typeof value === 'string' ? parseQuantity(value, DURATION) : null;
  if (value === 0) return 0;
  return parsed?.ok ? parsed.value : null;
}
