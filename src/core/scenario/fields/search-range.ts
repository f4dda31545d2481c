import { asMilliseconds, asRangeOfMilliseconds, asSeconds } from '../../base/text/written-durations.ts';
import { DURATION, type Parsed, QUANTITIES, written } from './quantity.ts';
import { parseRange, type Range } from './range.ts';

/** The values that `find` may try. Durations are in microseconds, and other values in the unit that the user wrote. */
export interface SearchRange extends Range {
  readonly unit: string;
  readonly isWhole: boolean;
  /** For a random duration, the ratio of its maximum to its minimum. The search then varies the minimum. */
  readonly spread?: number;
}

const MICROSECONDS = 'us';
const MOST_DECIMALS = 9;
const EXPECTED = 'a range such as 50ms..2s, 3..9, 10..500/s or 0..20%';

/** The range alone says what kind of value it holds, because the setting of a real system has no declared type. */
export function parseSearchRange(text: string): Parsed<SearchRange> {
  const parsed = endsOf(text);
  if (!parsed.ok || parsed.value.low < parsed.value.high) return parsed;
  return { ok: false, message: 'the first value of the range must be below the second', expected: EXPECTED };
}

function endsOf(text: string): Parsed<SearchRange> {
  const ends = text.split('..');
  const [first, last] = ends.map(written);
  if (ends.length !== 2 || !first || !last || first.negative || last.negative)
    return { ok: false, message: "'in' needs two values that are not negative", expected: EXPECTED };
  const { unit } = last;
  if (Object.hasOwn(DURATION.units, unit)) {
    const range = parseRange(text, DURATION);
    return range.ok ? { ok: true, value: { ...range.value, unit: MICROSECONDS, isWhole: true } } : range;
  }
  if (first.unit !== '' && first.unit !== unit)
    return { ok: false, message: 'the ends of the range have different units', expected: EXPECTED };
  const hasFractions = QUANTITIES.some(({ units }) => Object.hasOwn(units, unit));
  const isWhole = !hasFractions && first.fraction === '' && last.fraction === '';
  return { ok: true, value: { low: Number.parseFloat(ends[0]!), high: Number.parseFloat(ends[1]!), unit, isWhole } };
}

/** Writes a value of the range as a scenario would. */
export function settingText(value: number, { unit, spread }: SearchRange): string {
  if (unit !== MICROSECONDS) return `${value.toFixed(MOST_DECIMALS).replace(/\.?0+$/, '')}${unit}`;
  if (spread !== undefined) return asRangeOfMilliseconds(value, Math.round(value * spread));
  return value > 0 && value % 1_000_000 === 0 ? asSeconds(value) : asMilliseconds(value);
}
