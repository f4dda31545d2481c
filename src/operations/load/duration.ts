import { UsageError } from '../../core/options/usage-error.ts';
import { DURATION, parseQuantity } from '../../core/scenario/fields/quantity.ts';

/** Parses a duration such as `3s` into microseconds. */
export function parseDuration(text: string, option: string): number {
  const parsed = parseQuantity(text, DURATION);
  if (parsed.ok) return parsed.value;
  throw new UsageError(`${option}: ${parsed.message}.`, parsed.suggestion ?? `Expected ${parsed.expected}.`);
}

/** Parses a point in a run: a virtual time, or `violation` for the first violation. */
export function parseMoment(text: string, option: string): 'violation' | number {
  return text === 'violation' ? text : parseDuration(text, option);
}
