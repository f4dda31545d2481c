import type { Subject } from '../jobs/subject.js';
import { nameJobs } from './named-job.js';

/** The jobs of the basic commands. A tool lists its own in its `node/jobs.ts`. */
export const basicJobs = nameJobs({
  seeds: async (subject: Subject | null, input: unknown) => {
    const { seedsJob } = await import('../jobs/seeds/seeds-job.js');
    const isStrict = subject?.isUserCode === true && (input as { readonly strict: boolean }).strict;
    if (!isStrict) return seedsJob(null);
    const { isolationOf } = await import('../../load/isolation/isolated-scenario.js');
    return seedsJob(await isolationOf(subject));
  },
  longestPeriod: async () => (await import('../jobs/longest-period.js')).longestPeriodJob,
  record: async () => (await import('../jobs/record.js')).recordJob,
  inspect: async () => {
    const { inspectJob } = await import('../jobs/programs/inspect.js');
    const { writeEntries } = await import('../../store/formats/export-directory.js');
    return inspectJob(writeEntries);
  },
  windows: async () => (await import('../jobs/programs/windows.js')).windowsJob,
  explain: async () => (await import('../jobs/explain/explain-failure.js')).explainJob,
  shrink: async () => (await import('../jobs/shrink/shrink-job.js')).shrinkJob,
  describeShrunk: async () => (await import('../jobs/shrink/shrink-job.js')).describeShrunkJob,
  failureRate: async () => (await import('../jobs/shrink/failure-rate-job.js')).failureRateJob,
});
