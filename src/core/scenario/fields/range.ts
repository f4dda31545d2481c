import type { Distribution } from '../../sim/random/distribution.ts';
import { constant, uniform, uniformReal } from '../../sim/random/distributions.ts';
import { shortened } from '../text/tree.ts';
import { advised, hasOneReading, type Parsed, type Quantity, quantityIn, withUsualUnits, written } from './quantity.ts';

export interface Range {
  readonly low: number;
  readonly high: number;
}

/** Parses the inclusive range `LOW..HIGH`. A single value is a range with equal bounds. */
export function parseRange(text: string, quantity: Quantity): Parsed<Range> {
  return advised(rangeIn(text, quantity), (other) => rangeIn(other, quantity));
}

function rangeIn(text: string, quantity: Quantity): Parsed<Range> {
  const dots = text.indexOf('..');
  if (dots < 0) return single(text, quantity);
  const [left, right] = [text.slice(0, dots).trim(), text.slice(dots + 2).trim()];
  if (left === '' || right === '') {
    return { ok: false, message: `'${shortened(text)}' is an empty range`, expected: 'an inclusive range LOW..HIGH' };
  }
  const [first, last] = [written(left), written(right)];
  const unit = last?.unit ?? '';
  if (first !== null && last !== null && unit === '') {
    if (first.unit !== '') return unitOnTheLeft(text, left, right, first.unit, quantity);
    if (/[1-9]/.test(left + right)) return unitless(text, left, right, quantity);
  }
  const high = quantityIn(right, quantity);
  const sharesUnit = first?.unit === '';
  const low = quantityIn(sharesUnit ? `${left}${unit}` : left, quantity);
  if (!high.ok) {
    // A unit that both bounds share is converted in both: `1000..2000ns` is `1..2us`.
    const convertedLow = sharesUnit && !low.ok ? low.meant?.[0]?.replace(/\D+$/, '') : undefined;
    return { ...high, meant: (high.meant ?? []).map((meant) => `${convertedLow ?? left}..${meant}`) };
  }
  if (!low.ok) return { ...low, meant: (low.meant ?? []).map((meant) => `${meant}..${right}`) };
  if (low.value > high.value) return reversed(text, left, right, unit, quantity);
  return { ok: true, value: { low: low.value, high: high.value } };
}

export function distributionOf({ low, high }: Range, quantity: Quantity): Distribution {
  if (low === high) return constant(low);
  return quantity.whole === undefined ? uniformReal(low, high) : uniform(low, high);
}

function single(text: string, quantity: Quantity): Parsed<Range> {
  const value = quantityIn(text, quantity);
  if (value.ok) return { ok: true, value: { low: value.value, high: value.value } };
  const dash = /^\s*(\d+(?:\.\d+)?)\s*([^\s\d.-]*)\s*[-–]\s*(\d.*)$/u.exec(text);
  if (dash === null) return value;
  return { ...value, meant: [`${dash[1]}${dash[2]}..${dash[3]}`.trim()] };
}

/** Builds the error for a range without units. The suggested fix shows the whole corrected range. */
function unitless(text: string, left: string, right: string, quantity: Quantity): Parsed<Range> {
  const ends = Number(left) > Number(right) ? [right, left] : [left, right];
  return {
    ok: false,
    message: `'${shortened(text.trim())}' has no unit`,
    expected: `${quantity.name} such as ${quantity.example}`,
    meant: withUsualUnits(ends.join('..'), quantity),
    isGuess: ends[0] !== left || !hasOneReading(right, quantity),
  };
}

function unitOnTheLeft(text: string, left: string, right: string, unit: string, quantity: Quantity): Parsed<Range> {
  if (Number(right) === 0) {
    const low = quantityIn(left, quantity);
    if (!low.ok) return low;
    if (low.value <= 0) return { ok: true, value: { low: low.value, high: 0 } };
    return reversed(text, left, right, unit, quantity);
  }
  return {
    ok: false,
    message: `'${shortened(text)}' has no unit after its upper bound`,
    expected: `${quantity.name} such as ${quantity.example}, with a unit on both bounds or only on the upper one`,
    meant: [`${left}..${right}${unit}`],
    isGuess: !hasOneReading(right, quantity),
  };
}

function reversed(text: string, left: string, right: string, unit: string, quantity: Quantity): Parsed<Range> {
  const finer = finerUnit(left, right, unit, quantity);
  const readAs = written(left)?.unit === '' ? ` (${shortened(left)} is read as ${shortened(left)}${unit})` : '';
  return {
    ok: false,
    message: `'${shortened(text)}' is a reversed range${readAs}`,
    expected: 'LOW..HIGH',
    meant: [finer ?? `${right}..${left}`],
    // A digit or a unit may be wrong, and not the order.
    isGuess: true,
  };
}

/** Tries the next smaller unit for the lower bound: `200..2s` probably means `200ms..2s`. */
function finerUnit(left: string, right: string, unit: string, quantity: Quantity): string | null {
  if (written(left)?.unit !== '') return null;
  const names = Object.keys(quantity.units);
  const finer = names[names.indexOf(unit) - 1];
  if (finer === undefined) return `${right.slice(0, right.length - unit.length).trim()}..${left}${unit}`;
  const [low, high] = [quantityIn(`${left}${finer}`, quantity), quantityIn(right, quantity)];
  return low.ok && high.ok && low.value <= high.value ? `${left}${finer}..${right}` : null;
}
