import { busyClients, readingClients, slowClients, steadyClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import * as network from '../network-patterns.ts';
import { mostlySlow, occasional, type Strategy } from './strategy.ts';

// Strategies that test elections and changes of leader.

/** Tests recovery: each new leader inherits the unfinished work of several predecessors. */
export const churn: Strategy = {
  name: 'churn',
  faults: [
    [patterns.leaderChurn, 1],
    [patterns.shortLeadership, 0.7],
    [patterns.quickRestarts, 0.4],
    [patterns.faultAtStep, 0.4],
    [network.cutLinks, 0.5],
    [network.partitions, 0.15],
    ...occasional,
  ],
  clients: mostlySlow,
  liveness: 'none',
};

/** Tests the handover between leaders: each leader completes at most a few operations. */
export const handover: Strategy = {
  name: 'handover',
  faults: [
    [patterns.outageAfterResponse, 1],
    [patterns.shortLeadership, 0.7],
    [patterns.outageAfterRequest, 0.6],
    [patterns.restartsAfterVotes, 0.3],
    [network.messageFaults, 0.3],
    [patterns.quickRestarts, 0.15],
    [network.cutLinks, 0.15],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[slowClients, 1]],
  liveness: 'none',
};

/** Makes two leaders compete for a node that keeps restarting, to expose forgotten promises. */
export const rivals: Strategy = {
  name: 'rivals',
  disturbsNetwork: true,
  faults: [
    [patterns.restartsAfterVotes, 0.85],
    [network.lateVotes, 0.5],
    [network.bridges, 1],
    [patterns.quickRestarts, 0.3],
    [patterns.clusterRestarts, 0.2],
    [patterns.outageAfterResponse, 0.4],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[slowClients, 1]],
  liveness: 'none',
};

/** Exposes forgotten promises in the first election, which needs only a short run. */
export const firstElection: Strategy = {
  name: 'first-election',
  disturbsNetwork: true,
  prefersFastHardware: true,
  faults: [
    [network.contestedStart, 1],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[busyClients, 1]],
  sizes: [3],
  length: [3, 5],
  liveness: 'none',
};

/** Exposes stale reads: a deposed leader keeps its clients. */
export const staleLeader: Strategy = {
  name: 'stale-leader',
  disturbsNetwork: true,
  prefersFastHardware: true,
  needs: 'clients',
  faults: [
    [patterns.deposedLeader, 0.8],
    [patterns.suspendedLeader, 0.35],
    [patterns.clockJumps, 0.5],
    [network.cutLinks, 0.3],
    [network.messageFaults, 0.3],
    [patterns.quickRestarts, 0.2],
    ...occasional,
  ],
  clients: [
    [readingClients, 3],
    [busyClients, 1],
  ],
  liveness: 'none',
};

/** Tests quorum arithmetic, which has more ways to go wrong with more than three nodes. */
export const splits: Strategy = {
  name: 'splits',
  disturbsNetwork: true,
  faults: [
    [network.partitions, 1],
    [network.duplicatedVotes, 0.7],
    [network.lateVotes, 0.3],
    [patterns.shortLeadership, 0.3],
    [patterns.outageAfterResponse, 0.3],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: mostlySlow,
  sizes: [4, 5, 5],
  liveness: 'none',
};

/** Exposes votes that are counted in a later election than their own. */
export const staleVotes: Strategy = {
  name: 'stale-votes',
  disturbsNetwork: true,
  prefersFastHardware: true,
  faults: [
    [network.heldVotes, 1],
    [network.bridges, 1],
    [patterns.leaderChurn, 0.7],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[slowClients, 1]],
  sizes: [3],
  liveness: 'none',
};

/** Deposes each leader after its first response, to expose entries of earlier terms that wrongly count as committed. */
export const shortTerms: Strategy = {
  name: 'short-terms',
  disturbsNetwork: true,
  prefersFastHardware: true,
  varies: 'limits',
  needs: 'leadership',
  faults: [
    [patterns.shortestTerms, 1],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[steadyClients, 1]],
  sizes: [3],
  length: [20, 30],
  liveness: 'none',
};
