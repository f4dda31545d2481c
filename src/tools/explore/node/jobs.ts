import { nameJobs } from '../../../operations/workers/pool/named-job.js';

export const exploreJobs = nameJobs({
  explore: async () => {
    const { exploreJob } = await import('../job.js');
    const { watchModuleState } = await import('../../../operations/load/isolation/module-state.js');
    return exploreJob(watchModuleState);
  },
  play: async () => (await import('../job.js')).playJob,
});
