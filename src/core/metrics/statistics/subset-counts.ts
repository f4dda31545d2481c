// A part of a distribution has only values that the whole has too. A report therefore stores only the part's counts.
import { decode, encode } from 'vlq';
import type { CountedValues } from './statistics.ts';

/** Stands for a part that has every sample of the whole. */
const ALL = '*';

/**
 * Goes through the values of the whole in order. A positive number is the part's count of the next value, and a negative
 * one skips that many values. The numbers are written in the Base64 VLQ of source maps, mostly as one character each.
 */
export function encodeSubset(part: CountedValues, whole: CountedValues): string {
  if (part.values.length === whole.values.length && part.counts.every((count, index) => count === whole.counts[index]))
    return ALL;
  const numbers: number[] = [];
  let next = 0;
  for (let index = 0; index < part.values.length; index += 1) {
    const position = whole.values.indexOf(part.values[index]!, next);
    if (position > next) numbers.push(next - position);
    numbers.push(part.counts[index]!);
    next = position + 1;
  }
  return encode(numbers);
}

/** Returns null unless the text describes a part of the whole. */
export function decodeSubset(text: string, whole: CountedValues): CountedValues | null {
  if (text === ALL) return whole;
  if (!/^[A-Za-z\d+/]*$/.test(text)) return null;
  const values: number[] = [];
  const counts: number[] = [];
  let next = 0;
  for (const number of decode(text)) {
    if (number < 0) {
      next -= number;
      continue;
    }
    if (number > (whole.counts[next] ?? -1)) return null;
    values.push(whole.values[next]!);
    counts.push(number);
    next += 1;
  }
  return { values: Float64Array.from(values), counts: Float64Array.from(counts) };
}
