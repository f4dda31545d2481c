import { shortened } from '../text/tree.ts';
import {
  converted,
  OTHER_BANDWIDTHS,
  OTHER_DRIFTS,
  OTHER_DURATIONS,
  OTHER_FACTORS,
  OTHER_RATES,
  OTHER_SIZES,
  type OtherUnit,
} from './other-units.ts';

/** A type of quantity that is written with a unit, such as a duration or a rate. */
export interface Quantity {
  /** The name of the quantity's definition in the JSON Schema. */
  readonly id: string;
  /** The name used in messages, such as `a duration`. */
  readonly name: string;
  readonly example: string;
  /** An example of the two bounds of a range, written as a list. */
  readonly ends?: string;
  /** The scale of each unit, stored as a fraction so that integer results are exact. */
  readonly units: Readonly<Record<string, readonly [times: number, dividedBy: number]>>;
  /** The units to suggest for a number that has none. */
  readonly usual: readonly string[];
  /** The units that a suggestion converts. */
  readonly others?: readonly OtherUnit[];
  /**
   * If this field is set, the value must be an integer after unit conversion. The string explains the reason to the
   * user.
   */
  readonly whole?: string;
  readonly signed?: boolean;
  readonly most?: { readonly value: number; readonly text: string };
}

/** A parsed value or a parse error. */
export type Parsed<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false;
      readonly message: string;
      readonly expected?: string;
      readonly suggestion?: string | null;
      /** Candidate corrections. `advised` removes those that are invalid for the field. */
      readonly meant?: readonly string[];
      /** Set if the corrections assume something that the text does not say, such as its unit. */
      readonly isGuess?: boolean;
    };

/** Suggests only the corrections that `read` accepts, so that following a suggestion never causes another error. */
export function advised<T>(parsed: Parsed<T>, read: (text: string) => Parsed<unknown>): Parsed<T> {
  if (parsed.ok || parsed.meant === undefined) return parsed;
  const corrections = rightOnes(parsed, read, 2);
  const meant = [...new Set(corrections.map(({ text }) => text))];
  const suggestion = meant.length === 0 ? null : `Did you mean ${meant.join(' or ')}?`;
  return { ...parsed, meant, suggestion, isGuess: corrections.some(({ isGuess }) => isGuess) };
}

/** Corrects invalid candidates recursively: `5ms-10` becomes `5ms..10`, and then `5ms..10ms`. */
function rightOnes(
  { meant = [], isGuess = false }: Parsed<unknown> & { readonly ok: false },
  read: (text: string) => Parsed<unknown>,
  steps: number,
): readonly { readonly text: string; readonly isGuess: boolean }[] {
  return meant.flatMap((text) => {
    const parsed = read(text);
    if (parsed.ok) return [{ text, isGuess }];
    return steps === 0 ? [] : rightOnes({ ...parsed, ...(isGuess && { isGuess }) }, read, steps - 1);
  });
}

export const DURATION: Quantity = {
  id: 'duration',
  name: 'a duration',
  example: '20ms',
  ends: '[2ms, 10ms]',
  units: { us: [1, 1], ms: [1000, 1], s: [1_000_000, 1], m: [60_000_000, 1], h: [3_600_000_000, 1] },
  usual: ['ms', 's'],
  others: OTHER_DURATIONS,
  whole: 'the resolution of virtual time is 1us',
  // Durations are limited to the maximum length of a run. The limit ensures that no precision is lost when a duration
  // is multiplied by a count option.
  most: { value: 1000 * 24 * 3_600_000_000, text: '24000h' },
};

export const SIGNED_DURATION: Quantity = { ...DURATION, id: 'signed-duration', signed: true, example: '-500ms' };

export const RATE: Quantity = {
  id: 'rate',
  name: 'a rate',
  example: '40/s',
  units: { '/s': [1, 1], '/m': [1, 60], '/h': [1, 3600] },
  usual: ['/s'],
  others: OTHER_RATES,
  most: { value: 1_000_000, text: '1000000/s' },
};

export const SHARE: Quantity = {
  id: 'share',
  name: 'a percentage',
  example: '1%',
  units: { '%': [1, 100] },
  usual: ['%'],
  most: { value: 1, text: '100%' },
};

export const DRIFT: Quantity = {
  id: 'drift',
  name: 'a drift',
  example: '200ppm',
  ends: '[-200ppm, 200ppm]',
  units: { ppm: [1, 1_000_000], '%': [1, 100] },
  usual: ['ppm'],
  others: OTHER_DRIFTS,
  signed: true,
  most: { value: 0.5, text: '50%' },
};

export const FACTOR: Quantity = {
  id: 'factor',
  name: 'a factor',
  example: '10x',
  units: { x: [1, 1] },
  usual: ['x'],
  others: OTHER_FACTORS,
  most: { value: 1_000_000, text: '1000000x' },
};

export const BANDWIDTH: Quantity = {
  id: 'bandwidth',
  name: 'a bandwidth',
  example: '1MB/s',
  units: { 'B/s': [1, 1], 'KB/s': [1000, 1], 'MB/s': [1_000_000, 1], 'GB/s': [1_000_000_000, 1] },
  usual: ['MB/s'],
  others: OTHER_BANDWIDTHS,
  most: { value: 1e15, text: '1000000GB/s' },
};

export const SIZE: Quantity = {
  id: 'size',
  name: 'a size',
  example: '64MB',
  units: { B: [1, 1], KB: [1000, 1], MB: [1_000_000, 1], GB: [1_000_000_000, 1] },
  usual: ['MB'],
  others: OTHER_SIZES,
  most: { value: 1e12, text: '1000GB' },
};

export const QUANTITIES: readonly Quantity[] = [DURATION, SIGNED_DURATION, RATE, SHARE, DRIFT, FACTOR, BANDWIDTH, SIZE];

const SHAPE = /^([+-]?)(\d{1,20})(?:\.(\d{1,12}))?\s*(\D*)$/u;

/** A number and its unit, split into strings. */
export interface Written {
  readonly negative: boolean;
  readonly whole: string;
  readonly fraction: string;
  readonly unit: string;
}

export function written(text: string): Written | null {
  const match = SHAPE.exec(text.trim());
  if (match === null) return null;
  const [, sign, whole = '', fraction = '', unit = ''] = match;
  return { negative: sign === '-', whole, fraction, unit: unit.trim() };
}

/** Parses one value with its unit. The unit is optional for 0. */
export function parseQuantity(text: string, quantity: Quantity): Parsed<number> {
  return advised(quantityIn(text, quantity), (other) => quantityIn(other, quantity));
}

/** Like `parseQuantity`, but does not suggest corrections. */
export function quantityIn(text: string, quantity: Quantity): Parsed<number> {
  const number = written(text);
  const expected = `${quantity.name} such as ${quantity.example}`;
  if (number === null) {
    return { ok: false, message: `'${shortened(text)}' is not ${quantity.name}`, expected };
  }
  if (number.unit === '') return isZero(number) ? { ok: true, value: 0 } : bare(text.trim(), quantity, expected);
  const worth = Object.hasOwn(quantity.units, number.unit) ? quantity.units[number.unit]! : null;
  if (worth === null) return unknownUnit(text, number.unit, quantity);
  return scaled(number, worth, text, quantity);
}

function isZero({ whole, fraction }: Written): boolean {
  return /^0*$/.test(whole + fraction);
}

function bare(text: string, quantity: Quantity, expected: string): Parsed<number> {
  const asShare = quantity === SHARE && Math.abs(Number(text)) < 1;
  const meant = asShare ? [`${Number((Number(text) * 100).toPrecision(12))}%`] : withUsualUnits(text, quantity);
  return {
    ok: false,
    message: `${shortened(text)} has no unit`,
    expected,
    meant,
    isGuess: !hasOneReading(text, quantity),
  };
}

/** Whether only one unit fits a number. A loss of 5 is 5%, but one of 0.5 may be 0.5% or 50%. */
export function hasOneReading(number: string, quantity: Quantity): boolean {
  if (quantity === SHARE) return Number(number) > 1;
  return Object.keys(quantity.units).filter((unit) => quantityIn(number + unit, quantity).ok).length === 1;
}

/** Appends each common unit to a number: `20` gives `20ms` and `20s`. */
export function withUsualUnits(text: string, { usual }: Quantity): readonly string[] {
  return usual.map((unit) => text + unit);
}

function unknownUnit(text: string, unit: string, quantity: Quantity): Parsed<number> {
  const names = Object.keys(quantity.units);
  const trimmed = text.trim();
  const exact = converted(trimmed.slice(0, -unit.length).trim(), unit, quantity.others ?? []);
  return {
    ok: false,
    message: `'${shortened(trimmed)}' is not ${quantity.name}`,
    expected:
      names.length === 1 ? `${quantity.name} such as ${quantity.example}` : `one of the units ${names.join(', ')}`,
    meant: exact === null ? [] : [exact],
  };
}

function scaled(
  { negative, whole, fraction }: Written,
  [times, dividedBy]: readonly [number, number],
  text: string,
  quantity: Quantity,
): Parsed<number> {
  const trimmed = text.trim();
  if (negative && quantity.signed !== true) {
    return { ok: false, message: `'${trimmed}' is negative`, expected: `${quantity.name} such as ${quantity.example}` };
  }
  // Integer scaling is exact. Only the final division can round.
  const units = BigInt(whole + fraction) * BigInt(times);
  const divisor = 10n ** BigInt(fraction.length) * BigInt(dividedBy);
  if (quantity.whole !== undefined && units % divisor !== 0n) {
    return { ok: false, message: `'${trimmed}' is too precise: ${quantity.whole}` };
  }
  const size = quantity.whole === undefined ? Number(units) / Number(divisor) : Number(units / divisor);
  if (quantity.most !== undefined && size > quantity.most.value) {
    const { text: most } = quantity.most;
    if (negative)
      return { ok: false, message: `'${trimmed}' is out of range`, expected: `a value from -${most} to ${most}` };
    return { ok: false, message: `'${trimmed}' is too large`, expected: `at most ${most}` };
  }
  return { ok: true, value: negative && size !== 0 ? -size : size };
}
