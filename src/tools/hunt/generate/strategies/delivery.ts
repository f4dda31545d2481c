import { busyClients, readingClients, scatteredClients, slowClients, steadyClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import * as network from '../network-patterns.ts';
import * as operator from '../operator-patterns.ts';
import type { Strategy } from './strategy.ts';

// Strategies that lose, delay and reorder messages.

/** Delivers messages after the end of the term in which they were sent. */
export const lateMessages: Strategy = {
  name: 'late-messages',
  disturbsNetwork: true,
  prefersFastHardware: true,
  needs: 'clients',
  faults: [
    [network.lateMessages, 1],
    [network.slowLinks, 0.1],
    [patterns.quickRestarts, 0.1],
  ],
  clients: [
    [readingClients, 3],
    [busyClients, 1],
  ],
  liveness: 'none',
};

/** Tests retransmission, catch-up and membership changes under load. */
export const reordering: Strategy = {
  name: 'reordering',
  disturbsNetwork: true,
  faults: [
    [network.messageFaults, 0.7],
    [network.slowLinks, 0.6],
    [patterns.laggingNode, 0.5],
    [patterns.leaderChurn, 0.6],
    [patterns.quickRestarts, 0.3],
    [patterns.faultAtStep, 0.3],
    [operator.membershipChanges, 0.5],
    [network.partitions, 0.3],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [
    [slowClients, 1],
    [readingClients, 1],
    [busyClients, 2],
  ],
  liveness: 'none',
};

/** Makes most rounds incomplete, so that nodes hold votes and entries of many attempts. */
export const lossy: Strategy = {
  name: 'lossy',
  varies: 'modes',
  prefersFastHardware: true,
  disturbsNetwork: true,
  faults: [
    [patterns.byzantineNodes, 1],
    [network.heavyLoss, 0.3],
    [network.lossByType, 1],
    [network.lossByType, 0.5],
    [patterns.leaderChurn, 0.7],
    [patterns.leaderChurn, 0.3],
    [patterns.quickRestarts, 0.5],
  ],
  clients: [[steadyClients, 1]],
  sizes: [3, 5, 5],
  liveness: 'none',
};

/** Delivers the messages of a catch-up or a handover after a later one has finished. */
export const staleMessages: Strategy = {
  name: 'stale-messages',
  disturbsNetwork: true,
  prefersFastHardware: true,
  varies: 'limits',
  faults: [
    [network.lateRecoveryMessages, 1],
    [patterns.briefOutages, 1],
    [patterns.leaderChurn, 0.8],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [
    [steadyClients, 2],
    [scatteredClients, 1],
  ],
  sizes: [3, 3, 5],
  liveness: 'none',
};
