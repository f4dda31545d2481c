/**
 * JSON that preserves 64-bit integers. `JSON.parse` rounds integers above 2^53, so distinct IDs or timestamps can
 * become equal. Such an integer is held as `{ $integer: 'digits' }`, which is still plain data.
 *
 * A reviver could read each number's source text, but it takes about twice as long as these patterns, and overflows the
 * stack on deeply nested input.
 */

import { keepingContents } from './json.ts';

/** Matches 16 consecutive digits. An integer with fewer digits is always below 2^53. */
const LONG_DIGITS = /\d{16}/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const LONG_INTEGER = /^-?[1-9]\d{15,}$/;
/** Matches a wrapped integer. The pattern cannot match inside a JSON string, because quotes are escaped there. */
const WRAPPED = /\{"\$integer":"(-?\d+)"\}/g;

/** Like `JSON.parse`, but wraps each integer that would not be serialized with the same digits. */
export function parseExact(text: string): unknown {
  // Parse the text first, so that malformed text is rejected before `STRING_OR_NUMBER` scans it. Scanning malformed
  // text could take quadratic time.
  const rounded: unknown = JSON.parse(text);
  if (!LONG_DIGITS.test(text)) return rounded;
  const wrap = (token: string) =>
    LONG_INTEGER.test(token) && String(Number(token)) !== token ? `{"$integer":"${token}"}` : token;
  return JSON.parse(text.replace(STRING_OR_NUMBER, wrap));
}

/** Like `JSON.stringify`, but restores the integers that `parseExact` wrapped. */
export function stringifyExact(value: unknown): string {
  return withPlainIntegers(JSON.stringify(value) ?? 'null');
}

/** Formats a client's value for a message. */
export function valueText(value: unknown): string {
  return value === undefined ? 'nothing' : withPlainIntegers(JSON.stringify(value, keepingContents) ?? 'null');
}

/** Like `valueText`, but a circular value gives an empty text instead of an error. */
export function valueTextOrEmpty(value: unknown): string {
  try {
    return valueText(value);
  } catch {
    return '';
  }
}

/** Replaces each wrapped integer in a JSON text with its digits. */
export function withPlainIntegers(json: string): string {
  return json.replace(WRAPPED, '$1');
}

/** Parses valid JSON, and returns each number that may have too many digits for a double as a string. */
export function withLongNumbersAsText(text: string): unknown {
  return JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (/^[\d.]{16,}$/.test(token) ? `"${token}"` : token)));
}

/** Parses valid JSON, and returns each integer beyond 2^53 as a string. */
export function withLongIntegersAsText(text: string): unknown {
  const isLong = (token: string) => LONG_INTEGER.test(token) && !Number.isSafeInteger(Number(token));
  return JSON.parse(text.replace(STRING_OR_NUMBER, (token) => (isLong(token) ? `"${token}"` : token)));
}

/** Returns true if a value from `parseExact` contains an integer beyond 2^53. */
export function hasLongInteger(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER;
  return (
    typeof value === 'object' && value !== null && ('$integer' in value || Object.values(value).some(hasLongInteger))
  );
}
