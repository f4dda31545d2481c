// The only place that turns a quantity into text for people. `written-durations.ts` has the syntax of scenarios.

import { printable } from './display.ts';

/** A metric's unit. If the unit is `ms`, samples are integer microseconds but statistics are in milliseconds. */
export type Unit = 'ms' | 'share' | 'count' | '1/s';

/** The limits with which a reader compares a figure, in the unit of the figure. A value that equals a limit meets it. */
export interface Bound {
  readonly atLeast?: number | null;
  readonly atMost?: number | null;
}

/** The placeholder for a statistic that has no samples. */
export const missing = '–';
/** The time until an event that does not occur. */
export const never = 'never';
/** Stands for a figure of which not even a lower limit is known. */
const UNFINISHED = 'unfinished';
/** Stands for "at least" in a narrow column. */
export const AT_LEAST = '≥';

/** A double has 15 reliable digits, and a change of unit may cost one of them. */
const RELIABLE_DIGITS = 14;
const MOST_DECIMALS = 20;
/** A number with more significant digits than this comes from a computation, and not from a user. */
const MOST_WRITTEN_DIGITS = 10;

/** Formats an integer with thousands separators, in any locale. */
export function withCommas(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Formats a count with its noun, such as `1 seed` or `1,200 seeds`. */
export function plural(count: number, noun: string, nouns = `${noun}s`): string {
  return `${withCommas(count)} ${count === 1 ? noun : nouns}`;
}

/** Formats a large count, such as `40 million` or `2.5 million`. */
export function millions(count: number, decimals = 0): string {
  return `${(count / 1_000_000).toFixed(decimals)} million`;
}

/** Formats a size, such as `1.5 MB`. */
export function megabytes(bytes: number): string {
  return `${(bytes / 1_000_000).toFixed(1)} MB`;
}

/** Formats a count or a mean of counts, such as `3`, `1,203`, `5.9` or `0.031`. */
export function number(value: number): string {
  return figure(value, 'count');
}

/** Formats a fraction as a percentage, such as `99.98 %` or `126 %`. Only 0 and 1 are shown as 0 % and 100 %. */
export function share(value: number): string {
  return figure(value, 'share');
}

/** Formats the lower end of a confidence interval. It is rounded down, so that it claims no more than is known. */
export function shareRoundedDown(value: number): string {
  return share(Math.floor(value * 1_000) / 1_000);
}

/** Formats the upper end of a confidence interval. It is rounded up, so that it claims no more than is known. */
export function shareRoundedUp(value: number): string {
  return share(Math.ceil(value * 1_000) / 1_000);
}

/** Formats a configured duration without rounding, such as `18 s`, `412 ms`, `2.31 s` or `500 µs`. */
export function duration(microseconds: number): string {
  const size = Math.abs(microseconds);
  if (size >= 1_000_000) return seconds(microseconds);
  if (size >= 1_000 || size === 0) return `${microseconds / 1_000} ms`;
  return `${microseconds} µs`;
}

/** Formats a configured duration in seconds, however short it is, such as `0.5 s`. */
export function seconds(microseconds: number): string {
  const value = microseconds / 1_000_000;
  return `${fixed(value, decimalsOf(value))} s`;
}

/** Formats a limit of the simulator, such as `60 virtual seconds`. */
export function virtualSeconds(microseconds: number): string {
  return `${microseconds / 1_000_000} virtual seconds`;
}

/**
 * Formats a measured duration, such as `6.12 ms` or `1.20 s`.
 * @param bounds in milliseconds, as those of a metric are
 */
export function span(microseconds: number, bounds: readonly Bound[] = []): string {
  return figure(microseconds / 1_000, 'ms', bounds);
}

/** Formats a point in time, such as `2.310 s`. */
export function instant(microseconds: number, decimals = 3): string {
  return `${(microseconds / 1_000_000).toFixed(decimals)} s`;
}

/** Returns a suffix that says what a rate is per, such as ` per node`, or an empty string. */
export function perInWords(per: string | undefined): string {
  return per === undefined ? '' : ` per ${printable(per)}`;
}

/**
 * Formats a metric value with its unit. Times are given in milliseconds, and fractions range from 0 to 1.
 *
 * A figure has about three digits. It gets more if rounding would move it to the other side of one of the bounds, so a
 * time that exceeds 900 ms by 0.2 ms is shown as `900.2 ms`.
 */
export function figure(value: number | null, unit: Unit, bounds: readonly Bound[] = []): string {
  return joined(figureParts(value, unit, bounds));
}

/** Formats the least that a figure can be, such as `at least 3.30 s`. */
export function lowerLimit(value: number, unit: Unit, bounds: readonly Bound[] = [], prefix = 'at least'): string {
  return joined(lowerLimitParts(value, unit, bounds, prefix));
}

export function lowerLimitParts(value: number, unit: Unit, bounds: readonly Bound[], prefix: string): FigureParts {
  if (value === 0) return { digits: UNFINISHED, suffix: '' };
  const { digits, suffix } = figureParts(value, unit, bounds);
  return { digits: Number.isFinite(value) ? `${prefix} ${digits}` : digits, suffix };
}

/** Formats two values that differ, with enough digits to tell them apart. */
export function distinctFigures(one: number, other: number, unit: Unit): readonly [string, string] {
  const middle = (one + other) / 2;
  const bounds = figure(one, unit) === figure(other, unit) ? [{ atLeast: middle, atMost: middle }] : [];
  return [figure(one, unit, bounds), figure(other, unit, bounds)];
}

/** A figure whose unit is separate, so that a table can align the digits. */
export interface FigureParts {
  readonly digits: string;
  readonly suffix: string;
}

export function figureParts(value: number | null, unit: Unit, bounds: readonly Bound[] = []): FigureParts {
  if (value === null) return { digits: missing, suffix: '' };
  if (value === Number.POSITIVE_INFINITY) return { digits: never, suffix: '' };
  const { scale, suffix } = notationOf(value, unit, bounds);
  const limits = limitsOf(unit === 'share' ? [...bounds, ...EXTREME_SHARES] : bounds);
  return { digits: digitsOf(value, scale, usualDecimals(value * scale, unit), limits), suffix };
}

/** Formats one limit of a bound without rounding, such as `99.95 %`, `900 ms` or `1 /m`. */
export function limit(value: number, unit: Unit): string {
  if (unit === 'ms') return duration(Math.round(value * 1_000));
  const { scale, suffix } = notationOf(value, unit, [{ atMost: value }]);
  const scaled = reliable(value * scale);
  return joined({ digits: fixed(scaled, decimalsOf(scaled)), suffix });
}

/** Formats the size of a relative change, such as `36.9%`. It is never rounded to the other side of the tolerance. */
export function changeSize(fraction: number, tolerance: number | null = null): string {
  const size = Math.abs(fraction);
  const decimals = size < 0.01 ? 2 : size < 1 ? 1 : 0;
  return `${digitsOf(size, PERCENT.scale, decimals, limitsOf([{ atMost: tolerance }]))}%`;
}

/** Formats a tolerance as it was written, such as `2.25%`. A computed one is rounded like a change. */
export function changeLimit(fraction: number): string {
  const percent = reliable(fraction * PERCENT.scale);
  const isWritten = percent === Number(percent.toPrecision(MOST_WRITTEN_DIGITS));
  return isWritten ? `${percent}%` : changeSize(fraction);
}

/** Formats a number with a fixed number of decimals and with thousands separators, such as `1,203.5`. */
export function fixed(value: number, decimals: number): string {
  return value.toFixed(decimals).replace(/\d+/, (whole) => withCommas(Number(whole)));
}

/** A unit in which a value is shown. The value is multiplied by `scale`. */
interface Notation {
  readonly scale: number;
  readonly suffix: string;
}

const PLAIN: Notation = { scale: 1, suffix: '' };
const PERCENT: Notation = { scale: 100, suffix: '%' };
const PER_SECOND: Notation = { scale: 1, suffix: '/s' };
const RATES: readonly Notation[] = [PER_SECOND, { scale: 60, suffix: '/m' }, { scale: 3600, suffix: '/h' }];

/** Chooses the unit for times from `low` to `high` milliseconds. */
export function timeUnit(low: number, high: number): Notation {
  if (low >= 999.5 || high >= 9_999.5) return { scale: 0.001, suffix: 's' };
  if (high > 0 && high < 0.9995) return { scale: 1_000, suffix: 'µs' };
  return { scale: 1, suffix: 'ms' };
}

function notationOf(value: number, unit: Unit, bounds: readonly Bound[]): Notation {
  if (unit === 'ms') return timeUnit(Math.abs(value), Math.abs(value));
  if (unit === 'share') return PERCENT;
  return unit === 'count' ? PLAIN : rateUnit(limitsOf(bounds));
}

/** A limit such as `1 /m` has no exact form per second, so a rate is shown in the unit of its limits. */
function rateUnit(limits: readonly Limit[]): Notation {
  const isExact = (rate: number) => reliable(rate) === Number(rate.toPrecision(RELIABLE_DIGITS - 3));
  return RATES.find(({ scale }) => limits.every(({ value }) => isExact(value * scale))) ?? PER_SECOND;
}

/** Returns the decimals of a figure that is not close to a limit. */
function usualDecimals(scaled: number, unit: Unit): number {
  const size = Math.abs(scaled);
  if (Number.isInteger(reliable(size)) || size >= 100) return 0;
  if (unit === 'share') return 1;
  if (unit === 'ms') return size >= 99.95 ? 0 : size >= 9.995 ? 1 : 2;
  return size >= 1 ? 1 : decimalsOf(Number(size.toPrecision(2)));
}

interface Limit {
  readonly value: number;
  /** The side on which a value misses the limit. */
  readonly side: 'over' | 'under';
}

/** A reader takes 0 % for "never" and 100 % for "always", so these are limits of every fraction. */
const EXTREME_SHARES: readonly Bound[] = [{ atMost: 0 }, { atLeast: 1, atMost: 1 }];

function limitsOf(bounds: readonly Bound[]): readonly Limit[] {
  const limits: Limit[] = [];
  for (const { atLeast, atMost } of bounds) {
    if (atLeast != null) limits.push({ value: atLeast, side: 'under' });
    if (atMost != null) limits.push({ value: atMost, side: 'over' });
  }
  return limits;
}

function misses(value: number, { value: limit, side }: Limit): boolean {
  return side === 'over' ? value > limit : value < limit;
}

/** Adds decimals until the digits miss exactly those printed limits that the value misses. */
function digitsOf(value: number, scale: number, fewestDecimals: number, limits: readonly Limit[]): string {
  const scaled = reliable(value * scale);
  const printed = (each: Limit): Limit => ({ ...each, value: reliable(each.value * scale) });
  const misreadAt = (shown: number) => limits.find((each) => misses(shown, printed(each)) !== misses(value, each));
  for (let decimals = fewestDecimals; decimals <= MOST_DECIMALS; decimals++) {
    if (misreadAt(Number(scaled.toFixed(decimals))) === undefined) return fixed(scaled, decimals);
  }
  // The value misses a limit by less than the digits can show.
  const { side, value: nearest } = printed(misreadAt(Number(scaled.toFixed(MOST_DECIMALS)))!);
  return `just ${side} ${fixed(nearest, decimalsOf(nearest))}`;
}

/** Removes the rounding error of a change of unit, as in 0.07 × 100 = 7.000000000000001. */
function reliable(value: number): number {
  return Number(value.toPrecision(RELIABLE_DIGITS));
}

/** Returns the fewest decimals that show a number exactly. */
function decimalsOf(value: number): number {
  let decimals = 0;
  while (decimals < MOST_DECIMALS && Number(value.toFixed(decimals)) !== value) decimals++;
  return decimals;
}

export function joined({ digits, suffix }: FigureParts): string {
  return suffix === '' ? digits : `${digits} ${suffix}`;
}
