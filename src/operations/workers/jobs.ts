import { tunedForSeeds } from '../../io/v8.ts';
import type { Subject } from '../jobs/subject.ts';
import { nameJobs } from './named-job.ts';

/** The jobs of the basic commands. A tool lists its own in its `node/jobs.ts`. */
export const basicJobs = nameJobs({
  seeds: async (subject: Subject | null, input: unknown) => {
    const { seedsJob } = await import('../jobs/seeds/seeds-job.ts');
    const isStrict = subject?.isUserCode === true && (input as { readonly strict: boolean }).strict;
    if (!isStrict) return tunedForSeeds(seedsJob(null));
    const { isolationOf } = await import('../load/isolation/isolated-scenario.ts');
    return tunedForSeeds(seedsJob(await isolationOf(subject)));
  },
  longestPeriod: async () => (await import('../jobs/longest-period.ts')).longestPeriodJob,
  record: async () => (await import('../jobs/record.ts')).recordJob,
  inspect: async () => {
    const { inspectJob } = await import('../jobs/programs/inspect.ts');
    const { writeEntries } = await import('../store/formats/export-directory.ts');
    return inspectJob(writeEntries);
  },
  windows: async () => (await import('../jobs/programs/windows.ts')).windowsJob,
  explain: async () => (await import('../jobs/explain/explain-failure.ts')).explainJob,
  shrink: async () => tunedForSeeds((await import('../jobs/shrink/shrink-job.ts')).shrinkJob),
  describeShrunk: async () => (await import('../jobs/shrink/shrink-job.ts')).describeShrunkJob,
  failureRate: async () => (await import('../jobs/shrink/failure-rate-job.ts')).failureRateJob,
});
