import type { JobEnd } from '../jobs/job.ts';
import type { Subject } from '../jobs/subject.ts';
import { drive, type JobOptions } from './drive.ts';
import type { InputOf, NamedJob, ResultOf, SubjectOf, UpdateOf } from './named-job.ts';
import { type WorkerPool, withPool } from './pool.ts';

/**
 * Runs a job in the calling thread. Use this function only for splitbrain's own code, because nothing protects this
 * thread from a handler that hangs.
 */
export function runInThread<Named extends NamedJob>(
  job: Named,
  subject: SubjectOf<Named>,
  input: InputOf<Named>,
  { signal, onUpdate, maxBytes = Number.POSITIVE_INFINITY }: JobOptions<Named> = {},
): Promise<JobEnd<ResultOf<Named>>> {
  return drive(job, subject, input, {
    isAborted: () => signal?.aborted === true,
    maxBytes,
    onUpdate: (update) => onUpdate?.(update as UpdateOf<Named>, 0),
  }) as Promise<JobEnd<ResultOf<Named>>>;
}

/**
 * Runs a short job. The job runs on a worker if the scenario uses the user's own code, and in the calling thread
 * otherwise.
 */
export function runJob<Named extends NamedJob>(
  job: Named,
  subject: SubjectOf<Named>,
  input: InputOf<Named>,
  options: JobOptions<Named> & { readonly pool?: WorkerPool | undefined } = {},
): Promise<JobEnd<ResultOf<Named>>> {
  const target: Subject | null = subject;
  if (!target?.isUserCode) return runInThread(job, subject, input, options);
  return withPool(options.pool, { size: 1 }, (pool) => pool.run(job, subject, input, options));
}
