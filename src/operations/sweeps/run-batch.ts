import type { JobEnd } from '../jobs/job.ts';
import type { SeedOutcome } from '../jobs/seeds/run-one.ts';

/** A seed that has no result because its worker died or hung. */
export interface LostSeed {
  readonly seed: number;
  readonly lost: string;
}

export interface BatchResult {
  /** The outcomes in seed order. The list is shorter than the batch if the batch was stopped. */
  readonly ends: readonly (SeedOutcome | LostSeed)[];
  /** The seed that was running when the batch was stopped. */
  readonly cutOff: number | null;
}

/**
 * Runs a batch of seeds so that a dead worker costs at most one seed: the remaining seeds are submitted again.
 *
 * @param submit runs a job that yields one outcome per seed
 */
export async function runBatch(
  seeds: readonly number[],
  submit: (seeds: readonly number[], onOutcome: (outcome: SeedOutcome) => void) => Promise<JobEnd<void>>,
): Promise<BatchResult> {
  const ends: (SeedOutcome | LostSeed)[] = [];
  let retried = -1;
  while (ends.length < seeds.length) {
    const end = await submit(seeds.slice(ends.length), (outcome) => ends.push(outcome));
    const seed = seeds[ends.length];
    if (end.kind === 'done' || seed === undefined) break;
    if (end.kind === 'stopped') return { ends, cutOff: end.started ? seed : null };
    // A seed is retried once, because the first worker may have died for an unrelated reason, such as memory leaked by
    // earlier seeds.
    if (end.isRepeatable || retried === ends.length) ends.push({ seed, lost: end.reason });
    else retried = ends.length;
  }
  return { ends, cutOff: null };
}
