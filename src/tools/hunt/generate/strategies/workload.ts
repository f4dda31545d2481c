import { burstyClients, contendingClients, mostlyReadingClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import * as network from '../network-patterns.ts';
import type { Strategy } from './strategy.ts';

// Strategies for bugs that a steady workload hides, because the next write repairs the state or reveals the new leader.

/** Deposes a leader that has no write in flight, and therefore has no reason to doubt its state. */
export const readOnlyPhases: Strategy = {
  name: 'read-only-phases',
  varies: 'modes',
  prefersFastHardware: true,
  faults: [
    [patterns.isolatedLeader, 1],
    [patterns.quickRestarts, 0.2],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[mostlyReadingClients, 1]],
  sizes: [3],
  liveness: 'none',
};

/** Lets leases expire and whole terms pass between two bursts of operations. */
export const idlePeriods: Strategy = {
  name: 'idle-periods',
  prefersFastHardware: true,
  faults: [
    [patterns.leaderChurn, 0.7],
    [patterns.outageAfterResponse, 0.5],
    [patterns.quickRestarts, 0.5],
    [patterns.clusterRestarts, 0.3],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[burstyClients, 1]],
  liveness: 'none',
};

/** Makes updates of one key overlap at different servers, and then reads what they left behind. */
export const contendedKey: Strategy = {
  name: 'contended-key',
  faults: [
    [network.messageFaults, 0.7],
    [network.cutLinks, 0.4],
    [patterns.quickRestarts, 0.4],
    [patterns.outageAfterRequest, 0.2],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[contendingClients, 1]],
  length: [5, 10],
  liveness: 'none',
};
