import type { Subject } from '../../jobs/subject.js';
import type { Turn } from '../../runner/turns.js';

/**
 * All jobs, keyed by the name that workers use to look them up. A job's code is loaded on first use. Jobs also run in
 * a browser, so each entry passes its job the services that need Node.
 */
export const jobs = {
  seeds: async (subject: Subject | null, input: unknown) => {
    const { seedsJob } = await import('../../jobs/seeds/seeds-job.js');
    const isStrict = subject?.isUserCode === true && (input as { readonly strict: boolean }).strict;
    if (!isStrict) return seedsJob(null);
    const { isolationOf } = await import('../isolation/isolated-scenario.js');
    return seedsJob(await isolationOf(subject));
  },
  hunt: async () => (await import('../../features/hunt/generate/hunt-job.js')).huntJob,
  'survey-points': async () => (await import('../../features/hunt/crash-points/survey-job.js')).surveyJob,
  'crash-states': async () => (await import('../../features/hunt/crash-points/states-job.js')).statesJob,
  'attempt-point': async () => (await import('../../features/hunt/crash-points/attempt-job.js')).attemptJob,
  'reduce-point': async () => (await import('../../features/hunt/crash-points/reduce-job.js')).reduceJob,
  probe: async (subject: Subject | null) => {
    const { probeJob } = await import('../../features/hunt/generate/probe.js');
    if (!subject?.isUserCode) return probeJob(null);
    const { probeCacheOf } = await import('../../features/hunt/node/probe-cache.js');
    return probeJob(await probeCacheOf(subject));
  },
  'longest-period': async () => (await import('../../jobs/longest-period.js')).longestPeriodJob,
  record: async () => (await import('../../jobs/record.js')).recordJob,
  inspect: async () => {
    const { inspectJob } = await import('../../jobs/programs/inspect.js');
    const { writeEntries } = await import('../formats/export-directory.js');
    return inspectJob(writeEntries);
  },
  windows: async () => (await import('../../jobs/programs/windows.js')).windowsJob,
  explain: async () => (await import('../../jobs/explain/explain-failure.js')).explainJob,
  shrink: async () => (await import('../../jobs/shrink/shrink-job.js')).shrinkJob,
  'describe-shrunk': async () => (await import('../../jobs/shrink/shrink-job.js')).describeShrunkJob,
  'failure-rate': async () => (await import('../../jobs/shrink/failure-rate-job.js')).failureRateJob,
  explore: async () => {
    const { exploreJob } = await import('../../features/explore/job.js');
    const { watchModuleState } = await import('../isolation/module-state.js');
    return exploreJob(watchModuleState);
  },
  play: async () => (await import('../../features/explore/job.js')).playJob,
  'check-history': async () => {
    const { checkHistoryJob } = await import('../../features/check/job.js');
    const { loadModel } = await import('../../features/check/node/custom-model.js');
    const { readHistoryFile } = await import('../../features/check/node/history-file.js');
    return checkHistoryJob({ loadModel, readHistoryFile });
  },
} as const;

export type JobName = keyof typeof jobs;

type JobNamed<Name extends JobName> = Awaited<ReturnType<(typeof jobs)[Name]>>;
type StepOf<Name extends JobName> = Awaited<ReturnType<ReturnType<JobNamed<Name>>['next']>>;

export type SubjectOf<Name extends JobName> = Parameters<JobNamed<Name>>[0];
export type InputOf<Name extends JobName> = Parameters<JobNamed<Name>>[1];
export type UpdateOf<Name extends JobName> = Exclude<Exclude<StepOf<Name>, { done: true }>['value'], Turn>;
export type ResultOf<Name extends JobName> = Extract<StepOf<Name>, { done: true }>['value'];
