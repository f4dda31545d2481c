import { nameJobs } from '../../../operations/workers/pool/named-job.js';

export const checkJobs = nameJobs({
  checkHistory: async () => {
    const { checkHistoryJob } = await import('../job.js');
    const { loadModel } = await import('./custom-model.js');
    const { readHistoryFile } = await import('./history-file.js');
    return checkHistoryJob({ loadModel, readHistoryFile });
  },
});
