import type { Distribution } from '../../sim/random/distribution.ts';
import { constant, exponential, lognormal, normal } from '../../sim/random/distributions.ts';
import { renames } from '../fixes/fix.ts';
import type { Problems } from '../text/problem.ts';
import { described, type MapEntry, type MapTree, type Tree } from '../text/tree.ts';
import { advised, type Parsed, parseQuantity, type Quantity } from './quantity.ts';
import { distributionOf, parseRange, type Range } from './range.ts';

/** The distributions that use map syntax, and their parameters. */
export const DISTRIBUTION_MAPS: Readonly<
  Record<string, { readonly about: string; readonly parameters: readonly string[] }>
> = {
  constant: { about: 'a fixed value', parameters: [] },
  uniform: { about: 'a uniform distribution between two inclusive bounds', parameters: [] },
  exponential: {
    about: 'a minimum value plus an exponentially distributed amount; `mean` includes the minimum',
    parameters: ['min', 'mean'],
  },
  normal: {
    about: 'a normal distribution with the given mean and standard deviation, clamped at 0',
    parameters: ['mean', 'sd'],
  },
  lognormal: {
    about: 'a log-normal distribution with the given median and 99th percentile',
    parameters: ['median', 'p99'],
  },
};

/**
 * Reads a value, a range, or a map such as `{ uniform: [2ms, 10ms] }`. Reports an error and returns null for invalid
 * input.
 * @param fits tests whether a range is valid for this field, so that only valid ranges are suggested
 */
export function readDistribution(
  tree: Tree,
  quantity: Quantity,
  problems: Problems,
  fits: (range: Range) => boolean = () => true,
): Distribution | null {
  if (tree.kind === 'map') return fromMap(tree, quantity, problems);
  const given = tree.kind === 'scalar' && tree.value !== null ? parseRange(tree.text, quantity) : null;
  const range = given && advised(given, (text) => fitting(parseRange(text, quantity), fits));
  if (range?.ok) return distributionOf(range.value, quantity);
  const expected = `${quantity.name} such as ${quantity.example}, a range, or a map such as { uniform: ${endsOf(quantity)} }`;
  if (range === null) problems.error(tree.span, `${described(tree)} is not ${quantity.name}`, { expected });
  else problems.error(tree.span, range.message, range);
  return null;
}

function fitting(parsed: Parsed<Range>, fits: (range: Range) => boolean): Parsed<Range> {
  return parsed.ok && !fits(parsed.value) ? { ok: false, message: 'this value is not allowed here' } : parsed;
}

function endsOf({ ends, example }: Quantity): string {
  return ends ?? `[${example}, ${example}]`;
}

function fromMap(map: MapTree, quantity: Quantity, problems: Problems): Distribution | null {
  const names = Object.keys(DISTRIBUTION_MAPS);
  const [entry, second] = map.entries;
  if (entry === undefined || second !== undefined) {
    const span = second?.keySpan ?? map.span;
    problems.error(span, 'a distribution must be a map with one key', { expected: `one of ${names.join(', ')}` });
    return null;
  }
  if (!Object.hasOwn(DISTRIBUTION_MAPS, entry.key)) {
    const fixes = renames(entry.keySpan, entry.key, names);
    const expected = `one of ${names.join(', ')}`;
    problems.error(entry.keySpan, `unknown distribution '${entry.key}'`, { expected, fixes });
    return null;
  }
  if (entry.key === 'constant') return fromConstant(entry.value, quantity, problems);
  if (entry.key === 'uniform') return fromUniform(entry.value, quantity, problems);
  return fromParameters(entry, quantity, problems);
}

function fromConstant(tree: Tree, quantity: Quantity, problems: Problems): Distribution | null {
  const value = readQuantity(tree, quantity, problems);
  return value === null ? null : constant(value);
}

function fromUniform(tree: Tree, quantity: Quantity, problems: Problems): Distribution | null {
  if (tree.kind !== 'list' || tree.items.length !== 2) {
    problems.error(tree.span, `${described(tree)} is not a pair of bounds`, {
      expected: `a list of two values, such as ${endsOf(quantity)}`,
    });
    return null;
  }
  const [low, high] = tree.items.map((item) => readQuantity(item, quantity, problems));
  if (low == null || high == null) return null;
  if (low > high) {
    problems.error(tree.span, 'this is a reversed range', { expected: '[LOW, HIGH]' });
    return null;
  }
  return distributionOf({ low, high }, quantity);
}

function fromParameters(entry: MapEntry, quantity: Quantity, problems: Problems): Distribution | null {
  const { parameters } = DISTRIBUTION_MAPS[entry.key]!;
  if (entry.value.kind !== 'map') {
    const expected = `a map with ${parameters.join(' and ')}`;
    problems.error(entry.value.span, `${described(entry.value)} is not a map of parameters`, { expected });
    return null;
  }
  const values = new Map<string, number>();
  let whole = true;
  for (const { key, keySpan, value } of entry.value.entries) {
    const number = parameters.includes(key) ? readQuantity(value, quantity, problems) : null;
    if (number !== null) values.set(key, number);
    else whole = false;
    if (!parameters.includes(key)) {
      problems.error(keySpan, `${entry.key} has no parameter '${key}'`, {
        expected: parameters.join(' and '),
        fixes: renames(keySpan, key, parameters),
      });
    }
  }
  return whole ? made(entry, values, problems) : null;
}

/** The `min` of an exponential distribution defaults to 0. */
function made(entry: MapEntry, values: ReadonlyMap<string, number>, problems: Problems): Distribution | null {
  const missing = DISTRIBUTION_MAPS[entry.key]!.parameters.find((name) => name !== 'min' && !values.has(name));
  const impossible = missing === undefined ? impossibility(entry.key, values) : `${entry.key} needs '${missing}'`;
  if (impossible !== null) {
    problems.error(entry.value.span, impossible);
    return null;
  }
  const of = (name: string): number => values.get(name) ?? 0;
  if (entry.key === 'exponential') return exponential({ min: of('min'), mean: of('mean') });
  if (entry.key === 'normal') return normal({ mean: of('mean'), sd: of('sd') });
  return lognormal({ median: of('median'), p99: of('p99') });
}

function impossibility(name: string, values: ReadonlyMap<string, number>): string | null {
  const of = (parameterName: string): number => values.get(parameterName) ?? 0;
  if (values.values().some((value) => value < 0)) return `the parameters of ${name} must not be negative`;
  if (name === 'exponential' && of('mean') < of('min')) return 'the mean is below the minimum';
  if (name !== 'lognormal') return null;
  if (of('median') === 0) return 'the median of a lognormal distribution must be greater than 0';
  return of('p99') < of('median') ? 'p99 is below the median' : null;
}

/** Reads one quantity, or reports a problem and returns null. */
export function readQuantity(tree: Tree, quantity: Quantity, problems: Problems): number | null {
  const value: Parsed<number> =
    tree.kind === 'scalar' && tree.value !== null
      ? parseQuantity(tree.text, quantity)
      : {
          ok: false,
          message: `${described(tree)} is not ${quantity.name}`,
          expected: `${quantity.name} such as ${quantity.example}`,
        };
  if (value.ok) return value.value;
  problems.error(tree.span, value.message, value);
  return null;
}
