import { UsageError } from '../../../core/options/usage-error.ts';
import { partOf, type Shard } from '../../../operations/jobs/seeds/seeds.ts';
import { SEEDS_PER_SCENARIO } from './result.ts';

/** A seed count larger than any hunt will reach. */
export const ENDLESS = 1_000_000_000;

/**
 * Returns the seeds of one shard of a hunt, as an `offset` and a `count`. A hunt with a fixed number of seeds is split
 * into consecutive ranges, so that its shards run the same seeds as a single process would. In an open-ended or
 * resumable hunt, the shards get ranges that are far apart.
 *
 * @param seeds the total number of seeds across all shards, or null if there is no limit
 */
export function huntSeeds(
  seeds: number | null,
  shard: Shard | null,
  isResumable: boolean,
): { readonly offset: number; readonly count: number } {
  if (shard === null) return { offset: 0, count: seeds ?? ENDLESS };
  const distant = (shard.index - 1) * ENDLESS;
  if (!Number.isSafeInteger(distant + ENDLESS)) throw new UsageError(`A hunt cannot have ${shard.of} shards.`);
  if (seeds === null) return { offset: distant, count: ENDLESS };
  if (seeds < shard.of * SEEDS_PER_SCENARIO) {
    const least = shard.of * SEEDS_PER_SCENARIO;
    throw new UsageError(`A hunt with ${shard.of} shards needs at least ${least} seeds, not ${seeds}.`);
  }
  const { first, last } = partOf([{ first: 1, last: Math.ceil(seeds / SEEDS_PER_SCENARIO) }], shard)[0]!;
  const offset = (first - 1) * SEEDS_PER_SCENARIO;
  return { offset: isResumable ? distant : offset, count: Math.min(seeds, last * SEEDS_PER_SCENARIO) - offset };
}
