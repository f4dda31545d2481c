import type { JobEnd } from '../jobs/job.ts';
import type { SeedOutcome } from '../jobs/seeds/run-one.ts';
import type { EarlyWarning, SeedsInput } from '../jobs/seeds/seeds-job.ts';
import type { Subject } from '../jobs/subject.ts';
import { basicJobs } from '../workers/jobs.ts';
import type { WorkerPool } from '../workers/pool.ts';

export const MAX_BATCH = 16;

/** Tells the scheduler of a sweep how to cut seeds into batches, and how a worker runs a batch. */
export interface SeedSource {
  /** The size of a batch is a multiple of `unit`. It grows by one unit per finished batch, from `first` to `largest`. */
  readonly batches: { readonly unit: number; readonly first: number; readonly largest: number };
  submit(
    pool: WorkerPool,
    subject: Subject,
    input: SeedsInput,
    options: {
      readonly signal: AbortSignal;
      readonly maxBytes?: number;
      onUpdate(update: SeedOutcome | EarlyWarning): void;
    },
  ): Promise<JobEnd<void>>;
}

/** Runs every seed in the subject's own scenario. */
export const writtenSeeds: SeedSource = {
  batches: { unit: 1, first: MAX_BATCH, largest: MAX_BATCH },
  submit: (pool, subject, input, options) =>
    pool.run(basicJobs.seeds, subject, { ...input, warnsEarly: true }, options),
};
