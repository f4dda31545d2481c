import { nameJobs } from '../../../operations/workers/named-job.ts';

export const checkJobs = nameJobs({
  checkHistory: async () => {
    const { checkHistoryJob } = await import('../job.ts');
    const { loadModel } = await import('./custom-model.ts');
    const { readHistoryFile } = await import('./history-file.ts');
    return checkHistoryJob({ loadModel, readHistoryFile });
  },
});
