import type { Subject } from '../../../operations/workers/jobs/subject.js';
import { nameJobs } from '../../../operations/workers/pool/named-job.js';

export const huntJobs = nameJobs({
  hunt: async () => (await import('../generate/hunt-job.js')).huntJob,
  surveyPoints: async () => (await import('../crash-points/survey-job.js')).surveyJob,
  crashStates: async () => (await import('../crash-points/states-job.js')).statesJob,
  attemptPoint: async () => (await import('../crash-points/attempt-job.js')).attemptJob,
  reducePoint: async () => (await import('../crash-points/reduce-job.js')).reduceJob,
  probe: async (subject: Subject | null) => {
    const { probeJob } = await import('../generate/probe.js');
    if (!subject?.isUserCode) return probeJob(null);
    const { probeCacheOf } = await import('./probe-cache.js');
    return probeJob(await probeCacheOf(subject));
  },
});
