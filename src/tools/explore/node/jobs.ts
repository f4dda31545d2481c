import { nameJobs } from '../../../operations/workers/named-job.ts';

export const exploreJobs = nameJobs({
  explore: async () => {
    const { exploreJob } = await import('../job.ts');
    const { watchModuleState } = await import('../../../operations/load/isolation/module-state.ts');
    return exploreJob(watchModuleState);
  },
  play: async () => (await import('../job.ts')).playJob,
});
