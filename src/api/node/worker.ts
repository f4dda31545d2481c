/** The entry point of a worker process. */

import { basicJobs } from '../../operations/workers/pool/jobs.js';
import { serveJobs } from '../../operations/workers/pool/worker.js';
import { checkJobs } from '../../tools/check/node/jobs.js';
import { exploreJobs } from '../../tools/explore/node/jobs.js';
import { huntJobs } from '../../tools/hunt/node/jobs.js';

serveJobs({ ...basicJobs, ...huntJobs, ...exploreJobs, ...checkJobs });
