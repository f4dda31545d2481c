import type { Parsed } from '../fields/quantity.ts';
import type { SeedRange } from '../scenario.ts';
import { shortened } from '../text/tree.ts';

const EXPECTED = 'a range such as 1..200, or a count such as 200';

/** Parses the inclusive range `A..B`, or `N`, which means 1..N. Seeds are integers from 0 to 2⁵³−1. */
export function parseSeeds(text: string): Parsed<SeedRange> {
  const match = /^\s*(\d{1,16})\s*(?:\.\.\s*(\d{1,16})\s*)?$/.exec(text);
  if (match === null) {
    return {
      ok: false,
      message: `'${shortened(text)}' is not a seed range`,
      expected: EXPECTED,
      ...meaning(rangeIn(text)),
    };
  }
  const [, left = '', right] = match;
  const first = right === undefined ? 1 : Number(left);
  const last = Number(right ?? left);
  if (![first, last].every(Number.isSafeInteger)) {
    return { ok: false, message: `'${text.trim()}' is too large for a seed`, expected: 'at most 9007199254740991' };
  }
  if (right === undefined && last === 0) {
    return {
      ok: false,
      message: 'the number of seeds must be at least 1',
      expected: EXPECTED,
      suggestion: 'To run only seed 0, write 0..0.',
    };
  }
  if (first > last) {
    return {
      ok: false,
      message: `'${text.trim()}' is a reversed range`,
      expected: 'LOW..HIGH',
      ...meaning(`${last}..${first}`),
    };
  }
  return { ok: true, value: { first, last } };
}

/** Parses one item of a seed list, in which a number means a single seed. */
export function parseSeedItem(text: string): Parsed<SeedRange> {
  return /^\s*\d+\s*$/.test(text) ? parseSeeds(`${text.trim()}..${text.trim()}`) : parseSeeds(text);
}

/** Returns the first seed that is in both ranges, or null if they are disjoint. */
export function sharedSeed(a: SeedRange, b: SeedRange): number | null {
  const first = Math.max(a.first, b.first);
  return first <= Math.min(a.last, b.last) ? first : null;
}

export function countSeeds(ranges: readonly SeedRange[]): number {
  return ranges.reduce((count, { first, last }) => count + (last - first + 1), 0);
}

function meaning(range: string | null) {
  return range === null ? { suggestion: null } : { suggestion: `Did you mean ${range}?`, meant: [range] };
}

function rangeIn(text: string): string | null {
  const dash = /^\s*(\d{1,16})\s*(?:-|–|to|\.\.\.)\s*(\d{1,16})\s*$/.exec(text);
  if (dash === null) return null;
  const ends = [Number(dash[1]), Number(dash[2])].sort((a, b) => a - b);
  return ends.every(Number.isSafeInteger) ? ends.join('..') : null;
}
