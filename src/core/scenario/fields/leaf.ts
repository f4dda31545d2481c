import type { Field } from '../../options/fields.ts';
import { constant } from '../../sim/random/distributions.ts';
import { renames } from '../fixes/fix.ts';
import type { Problems } from '../text/problem.ts';
import { described, type ScalarTree, type Span, shortened, type Tree } from '../text/tree.ts';
import { readDistribution } from './distribution-map.ts';
import {
  advised,
  BANDWIDTH,
  DRIFT,
  DURATION,
  FACTOR,
  type Parsed,
  type Quantity,
  RATE,
  SHARE,
  SIGNED_DURATION,
  SIZE,
} from './quantity.ts';
import { distributionOf, parseRange, type Range } from './range.ts';
import type { Shape } from './shape.ts';

export type Leaf = Field | Extract<Shape, { readonly kind: 'text' | 'drifts' }>;

/** Returns the type of quantity that a field holds, or null if the field has no unit. */
export function quantityOf(leaf: Leaf): Quantity | null {
  if (leaf.kind === 'duration' || leaf.kind === 'durations') return leaf.signed ? SIGNED_DURATION : DURATION;
  if (leaf.kind === 'rate') return RATE;
  if (leaf.kind === 'share') return SHARE;
  if (leaf.kind === 'drift' || leaf.kind === 'drifts') return DRIFT;
  if (leaf.kind === 'factor') return FACTOR;
  if (leaf.kind === 'size') return SIZE;
  return leaf.kind === 'bandwidth' ? BANDWIDTH : null;
}

/** Reads the value of one field. Reports an error and returns undefined if the value is invalid. */
export function readLeaf(tree: Tree, leaf: Leaf, problems: Problems): unknown {
  // An explicit null is accepted for a field whose default is null. An empty value is still an error.
  if (leaf.default === null && tree.kind === 'scalar' && tree.value === null && tree.text !== '') return null;
  if (leaf.kind === 'durations' || leaf.kind === 'drifts') return readSpread(tree, leaf, problems);
  const parsed = advised(parsedLeaf(tree, leaf), (text) => parsedLeaf(written(text, tree.span), leaf));
  if (parsed.ok) return parsed.value;
  const names = leaf.kind === 'choice' && tree.kind === 'scalar' ? renames(tree.span, tree.text, leaf.of) : [];
  problems.error(tree.span, parsed.message, { ...parsed, fixes: names });
  return undefined;
}

/** Builds the scalar that the parser would produce for this text. */
export function written(text: string, span: Span): Tree {
  return {
    kind: 'scalar',
    value: /^(\d+|true|false)$/.test(text) ? JSON.parse(text.replace(/^0+(?=.)/, '')) : text,
    text,
    span,
    size: 1,
  };
}

/** Returns the parsed default of a field, or null if it has none. */
export function defaultOf(leaf: Leaf): unknown {
  if (leaf.default === null) return null;
  const quantity = quantityOf(leaf);
  if (quantity === null) return leaf.default;
  const range = parseRange(String(leaf.default), quantity);
  if (!range.ok) throw new Error(`invalid default '${leaf.default}': ${range.message}`);
  const { low, high } = range.value;
  if (leaf.kind === 'durations' || leaf.kind === 'drifts')
    return low === high ? constant(low) : distributionOf(range.value, quantity);
  return (low + high) / 2;
}

function readSpread(tree: Tree, leaf: Extract<Leaf, { kind: 'durations' | 'drifts' }>, problems: Problems): unknown {
  const fits = ({ high }: Range) => leaf.kind === 'drifts' || !leaf.positive || high > 0;
  const distribution = readDistribution(tree, quantityOf(leaf)!, problems, fits);
  if (distribution === null) return undefined;
  if (leaf.kind === 'drifts' || !leaf.positive || distribution.mean > 0) return distribution;
  problems.error(tree.span, 'this value must be greater than 0');
  return undefined;
}

function parsedLeaf(tree: Tree, leaf: Exclude<Leaf, { kind: 'durations' | 'drifts' }>): Parsed<unknown> {
  const wrong = (expected: string): Parsed<never> => ({
    ok: false,
    message:
      tree.kind === 'scalar' && tree.value === null ? 'the value is missing' : `${described(tree)} is not valid here`,
    expected,
  });
  if (tree.kind !== 'scalar' || tree.value === null) return wrong(expectation(leaf));
  switch (leaf.kind) {
    case 'text':
      return { ok: true, value: tree.text };
    case 'flag':
      return typeof tree.value === 'boolean' ? { ok: true, value: tree.value } : flagAdvice(tree.text);
    case 'choice':
      return parseChoice(tree.text, leaf.of);
    case 'count':
      return parseCount(tree, leaf.atLeast ?? 0, leaf.atMost ?? Number.POSITIVE_INFINITY);
    case 'number':
      return parseNumber(tree, leaf.atLeast ?? 0, leaf.atMost ?? Number.POSITIVE_INFINITY);
    case 'share':
      return parseShare(tree.text);
    default:
      return parseSingle(tree.text, leaf);
  }
}

/** Describes the values that a field accepts, to complete the sentence "Expected …". */
export function expectation(leaf: Leaf): string {
  const quantity = quantityOf(leaf);
  if (quantity !== null) return `${quantity.name} such as ${quantity.example}`;
  if (leaf.kind === 'choice') return `one of ${leaf.of.join(', ')}`;
  if (leaf.kind === 'flag') return 'true or false';
  if (leaf.kind === 'text') return 'a string';
  return leaf.kind === 'count' ? `a whole number from ${leaf.atLeast ?? 0}` : 'a number';
}

function parseSingle(
  text: string,
  leaf: Extract<Leaf, { kind: 'duration' | 'rate' | 'drift' | 'factor' | 'bandwidth' | 'size' }>,
): Parsed<number> {
  const quantity = quantityOf(leaf)!;
  const range = parseRange(text, quantity);
  if (!range.ok) return range;
  if (text.includes('..') && range.value.low !== range.value.high) {
    return { ok: false, message: `'${text}' is a range`, expected: `a single value, such as ${quantity.example}` };
  }
  if ((leaf.kind === 'duration' || leaf.kind === 'rate') && leaf.positive && range.value.low === 0) {
    return {
      ok: false,
      message: 'this value must be greater than 0',
      expected: `${quantity.name} such as ${quantity.example}`,
    };
  }
  if (leaf.kind === 'drift' && range.value.low < (leaf.atLeast ?? range.value.low)) {
    return {
      ok: false,
      message: 'this value cannot be negative, because it limits the drift in both directions',
      expected: `a drift without a sign, such as ${quantity.example}`,
    };
  }
  return { ok: true, value: range.value.low };
}

/**
 * Drawing a new probability from a range for every yes/no decision is equivalent to using the midpoint of the range.
 */
function parseShare(text: string): Parsed<number> {
  const range = parseRange(text, SHARE);
  return range.ok ? { ok: true, value: (range.value.low + range.value.high) / 2 } : range;
}

function parseCount(tree: Tree & { kind: 'scalar' }, atLeast: number, atMost: number): Parsed<number> {
  const expected = `a whole number ${fromTo(atLeast, atMost)}`;
  if (!/^\d+$/.test(tree.text)) return { ok: false, message: `${described(tree)} is not a count`, expected };
  if (isBeyondPrecision(tree)) return tooLarge(tree, 'a whole number', atLeast, atMost);
  if (typeof tree.value === 'string')
    return { ok: false, message: `'${tree.text}' is quoted`, expected, meant: [tree.text] };
  const count = Number(tree.text);
  if (count > atMost) return { ok: false, message: `${count} is too large`, expected };
  return count < atLeast ? { ok: false, message: `${count} is too small`, expected } : { ok: true, value: count };
}

/** The parser keeps such an integer as a string, although it is not quoted. */
function isBeyondPrecision({ text }: ScalarTree): boolean {
  return /^\d+$/.test(text) && !Number.isSafeInteger(Number(text));
}

function tooLarge({ text }: ScalarTree, noun: string, atLeast: number, atMost: number): Parsed<number> {
  const expected = `${noun} ${fromTo(atLeast, Math.min(atMost, Number.MAX_SAFE_INTEGER))}`;
  return { ok: false, message: `${shortened(text)} is too large`, expected };
}

function fromTo(atLeast: number, atMost: number): string {
  return `from ${atLeast}${Number.isFinite(atMost) ? ` to ${atMost}` : ''}`;
}

function parseNumber(tree: Tree & { kind: 'scalar' }, atLeast: number, atMost: number): Parsed<number> {
  const expected = `a number ${fromTo(atLeast, atMost)}`;
  if (isBeyondPrecision(tree)) return tooLarge(tree, 'a number', atLeast, atMost);
  if (typeof tree.value !== 'number' || !Number.isFinite(tree.value)) {
    return { ok: false, message: `${described(tree)} is not a number`, expected };
  }
  if (tree.value < atLeast) return { ok: false, message: `${tree.text} is too small`, expected };
  if (tree.value > atMost) return { ok: false, message: `${tree.text} is too large`, expected };
  return { ok: true, value: tree.value };
}

function parseChoice(text: string, choices: readonly string[]): Parsed<string> {
  if (choices.includes(text)) return { ok: true, value: text };
  const expected = `one of ${choices.join(', ')}`;
  return {
    ok: false,
    message: `unknown choice '${text}'`,
    expected,
  };
}

function flagAdvice(text: string): Parsed<boolean> {
  const meant = /^(yes|on|y)$/i.test(text) ? 'true' : /^(no|off|n)$/i.test(text) ? 'false' : null;
  return {
    ok: false,
    message: `'${text}' is neither true nor false`,
    expected: 'true or false',
    meant: meant === null ? [] : [meant],
  };
}
