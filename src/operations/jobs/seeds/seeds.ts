import { UsageError } from '../../../core/options/usage-error.ts';
import type { Scenario, SeedRange } from '../../../core/scenario/scenario.ts';
import { countSeeds, parseSeedItem, parseSeeds } from '../../../core/scenario/sections/seeds.ts';
import { hashText } from '../../../core/sim/hash.ts';
import { withCommas } from '../../../report/terminal/text.ts';

/** The seeds to run, and whether they are only a subset of the scenario's seeds. */
export interface SeedSelection {
  readonly ranges: readonly SeedRange[];
  /** Expectations over all seeds (`sometimes`, `metrics`, …) cannot be checked on a subset. */
  readonly partial: boolean;
  /**
   * True if the subset was selected with `--seed`. A seed count of one does not imply `--seed`, because a shard may
   * also have just one seed.
   */
  readonly isOneSeed?: true;
  /** For a shard, the seeds of the whole sweep. */
  readonly whole?: readonly SeedRange[];
}

/** The values of `--seed` and `--seeds`. */
export interface SeedFlags {
  readonly seed?: string | undefined;
  readonly seeds?: string | undefined;
}

/** One part of a sweep that is spread over several machines. */
export interface Shard {
  /** The 1-based index of the shard. */
  readonly index: number;
  readonly of: number;
}

/** Reads an integer from 0 to 2^53 - 1, in decimal. */
export function parseInteger(text: string, option: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(value)) {
    throw new UsageError(`${option} takes an integer from 0 to ${Number.MAX_SAFE_INTEGER}, not '${text}'.`);
  }
  return value;
}

/** Reads `--seed`: a number, or a name, which stands for the seed of `--seeds 1@NAME`. */
export function parseSeed(text: string): number {
  // A name starts with a letter, so that a mistyped number or range is still an error.
  if (/^\p{L}/u.test(text)) return derivedSeeds('1', text, '--seed')[0]!.first;
  return parseInteger(text, '--seed');
}

/** Parses a positive integer. */
export function atLeastOne(text: string, option: string): number {
  const count = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(count) && count > 0) return count;
  throw new UsageError(`${option} takes a positive integer, not '${text}'.`);
}

/** Reads `--shard i/n`. */
export function parseShard(text: string): Shard {
  const match = /^(\d{1,9})\/(\d{1,9})$/.exec(text);
  const [index, of] = [Number(match?.[1]), Number(match?.[2])];
  if (match !== null && index >= 1 && index <= of) return { index, of };
  const hint = /^0\//.test(text) ? 'The first shard is 1.' : 'For example: --shard 2/8, the second of eight parts.';
  throw new UsageError(`--shard takes i/n with i from 1 to n, not '${text}'.`, hint);
}

/** The maximum number of derived seeds. A larger count is probably a typo. */
const MOST_DERIVED = 10_000_000;

/** Parses `--seeds`: `A..B` (inclusive), `N` for 1 to N, a list such as `1,5,10..20`, or `N@TEXT` for N seeds derived from a string. */
export function parseRanges(text: string, option = '--seeds'): readonly SeedRange[] {
  const at = text.indexOf('@');
  if (at >= 0) return derivedSeeds(text.slice(0, at), text.slice(at + 1), option);
  if (/^\d{1,3}(,0\d\d)(,\d{3})*$/.test(text.trim())) {
    throw new UsageError(
      `${option}: a comma separates seeds, so '${text}' is not a count.`,
      `Did you mean ${text.replaceAll(',', '')}?`,
    );
  }
  const items = text.includes(',') ? text.replace(/,\s*$/, '').split(',').map(parseSeedItem) : [parseSeeds(text)];
  const ranges = items
    .map((parsed) => {
      if (parsed.ok) return parsed.value;
      throw new UsageError(`${option}: ${parsed.message}.`, parsed.suggestion ?? `Expected ${parsed.expected}.`);
    })
    .sort((a, b) => a.first - b.first);
  const repeated = ranges.find(({ first }, index) => index > 0 && first <= ranges[index - 1]!.last);
  if (repeated !== undefined) throw new UsageError(`${option}: seed ${repeated.first} is listed twice.`);
  return ranges;
}

/** Derives distinct 32-bit seeds from a string, and returns them in ascending order. */
function derivedSeeds(number: string, text: string, option: string): readonly SeedRange[] {
  const count = parseInteger(number, `${option} N@TEXT`);
  if (count === 0 || count > MOST_DERIVED || text === '') {
    const what = text === '' ? 'a string after the @' : `a number of seeds from 1 to ${MOST_DERIVED}`;
    throw new UsageError(
      `${option} N@TEXT takes ${what}, not '${number}@${text}'.`,
      'For example: --seeds 200@4f2a9c1',
    );
  }
  const seeds = new Set<number>();
  for (let draw = 0; seeds.size < count; draw += 1)
    seeds.add(Number.parseInt(hashText(`${text}/${draw}`).slice(0, 8), 16));
  return [...seeds].sort((a, b) => a - b).map((seed) => ({ first: seed, last: seed }));
}

/** Returns the seeds of a scenario. Those of a project file apply only if the scenario names none. */
export function ownSeedsOf({ run }: Scenario, defaultSeeds: string | undefined): readonly SeedRange[] {
  return run.hasDefaultSeeds && defaultSeeds !== undefined ? parseRanges(defaultSeeds) : run.seeds;
}

/** The seeds that the options select, or the scenario's `run.seeds` by default. */
export function selectSeeds(own: readonly SeedRange[], options: SeedFlags, shard: Shard | null = null): SeedSelection {
  if (options.seed !== undefined && options.seeds !== undefined) {
    throw new UsageError(
      '--seed and --seeds are mutually exclusive.',
      'Use --seed N for one seed, or --seeds A..B for a range.',
    );
  }
  if (options.seed !== undefined && shard !== null) {
    throw new UsageError('--seed and --shard are mutually exclusive.', 'A single seed cannot be sharded.');
  }
  if (options.seed !== undefined) {
    const seed = parseSeed(options.seed);
    return { ranges: [{ first: seed, last: seed }], partial: true, isOneSeed: true };
  }
  const ranges = options.seeds === undefined ? own : parseRanges(options.seeds);
  return shard === null ? { ranges, partial: false } : { ranges: partOf(ranges, shard), partial: true, whole: ranges };
}

/** Returns the consecutive seeds that belong to a shard. Shard sizes differ by at most one. */
export function partOf(ranges: readonly SeedRange[], { index, of }: Shard): readonly SeedRange[] {
  const total = countSeeds(ranges);
  const border = (part: number) => Number((BigInt(total) * BigInt(part)) / BigInt(of));
  const [from, to] = [border(index - 1), border(index)];
  const part: SeedRange[] = [];
  let position = 0;
  for (const { first, last } of ranges) {
    const count = last - first + 1;
    const start = Math.max(from, position);
    const end = Math.min(to, position + count);
    if (start < end) part.push({ first: first + (start - position), last: first + (end - position) - 1 });
    position += count;
  }
  return part;
}

export function* eachSeed(ranges: readonly SeedRange[]): Generator<number> {
  for (const { first, last } of ranges) for (let seed = first; seed <= last; seed++) yield seed;
}

/** The maximum number of seed ranges that a message lists. */
const RANGES_LISTED = 20;

/** Formats ascending seeds as ranges: `3..7 12`. */
export function seedsInWords(seeds: readonly number[]): string {
  const ranges: { first: number; last: number }[] = [];
  for (const seed of seeds) {
    const previous = ranges.at(-1);
    if (previous !== undefined && previous.last + 1 === seed) previous.last = seed;
    else ranges.push({ first: seed, last: seed });
  }
  const listed = ranges
    .slice(0, RANGES_LISTED)
    .map(({ first, last }) => (first === last ? first : `${first}..${last}`));
  const others = ranges.slice(RANGES_LISTED).reduce((sum, { first, last }) => sum + last - first + 1, 0);
  return `${listed.join(' ')}${others === 0 ? '' : ` and ${withCommas(others)} others`}`;
}
