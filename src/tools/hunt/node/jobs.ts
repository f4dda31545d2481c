import { tunedForSeeds } from '../../../io/v8.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { nameJobs } from '../../../operations/workers/named-job.ts';

export const huntJobs = nameJobs({
  hunt: async () => tunedForSeeds((await import('../generate/hunt-job.ts')).huntJob),
  surveyPoints: async () => (await import('../crash-points/survey-job.ts')).surveyJob,
  crashStates: async () => (await import('../crash-points/states-job.ts')).statesJob,
  attemptPoint: async () => (await import('../crash-points/attempt-job.ts')).attemptJob,
  reducePoint: async () => (await import('../crash-points/reduce-job.ts')).reduceJob,
  probe: async (subject: Subject | null) => {
    const { probeJob } = await import('../generate/probe.ts');
    if (!subject?.isUserCode) return tunedForSeeds(probeJob(null));
    const { probeCacheOf } = await import('./probe-cache.ts');
    return tunedForSeeds(probeJob(await probeCacheOf(subject)));
  },
});
