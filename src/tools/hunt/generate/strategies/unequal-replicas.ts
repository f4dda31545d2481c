import { constantClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import type { Strategy } from './strategy.ts';

// Under steady load, a replica that is farther away or has a slower disk is always a few writes behind the others.

/** Exposes a failover that waits for the slower replica to catch up, which it never quite does. */
export const unequalFailover: Strategy = {
  name: 'unequal-failover',
  varies: 'modes',
  hasFarReplica: true,
  failsInLast: 1,
  faults: [[patterns.slowerDisk, 0.5]],
  clients: [[constantClients, 1]],
  sizes: [3],
  length: [3, 5],
  liveness: 'persistent',
};

/** Exposes a new leader that lacks the last writes, and a read from a replica that is behind. */
export const unequalChurn: Strategy = {
  name: 'unequal-churn',
  hasFarReplica: true,
  prefersFastHardware: true,
  faults: [
    [patterns.slowerDisk, 0.8],
    [patterns.leaderChurn, 1],
    [patterns.quickRestarts, 0.4],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[constantClients, 1]],
  length: [6, 12],
  liveness: 'none',
};
