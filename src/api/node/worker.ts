/** The entry point of a worker process. */

import { basicJobs } from '../../operations/workers/jobs.ts';
import { serveJobs } from '../../operations/workers/worker.ts';
import { checkJobs } from '../../tools/check/node/jobs.ts';
import { exploreJobs } from '../../tools/explore/node/jobs.ts';
import { huntJobs } from '../../tools/hunt/node/jobs.ts';

serveJobs({ ...basicJobs, ...huntJobs, ...exploreJobs, ...checkJobs });
