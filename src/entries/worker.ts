/** The entry point of a worker process. */

import { checkJobs } from '../features/check/node/jobs.js';
import { exploreJobs } from '../features/explore/node/jobs.js';
import { huntJobs } from '../features/hunt/node/jobs.js';
import { basicJobs } from '../platform/pool/jobs.js';
import { serveJobs } from '../platform/pool/worker.js';

serveJobs({ ...basicJobs, ...huntJobs, ...exploreJobs, ...checkJobs });
