import {
  busyClients,
  type ClientPattern,
  persistentClients,
  rareWriters,
  readingClients,
  scatteredClients,
  slowClients,
  steadyClients,
} from './client-patterns.js';
import * as patterns from './fault-patterns.js';
import * as network from './network-patterns.js';
import * as operator from './operator-patterns.js';
import type { Pattern } from './pattern.js';

/** A kind of scenario with recurring faults. */
export interface Strategy {
  readonly name: string;
  /** The fault patterns, each with the probability that a scenario includes it. */
  readonly faults: readonly (readonly [pattern: Pattern, probability: number])[];
  /** The client patterns, each with its weight. */
  readonly clients: readonly (readonly [pattern: ClientPattern, weight: number])[];
  /** The cluster sizes to choose from. By default, most clusters have three nodes. */
  readonly sizes?: readonly number[];
  /** The range of the length of the fault phase, in timeouts, if it differs from the usual one. */
  readonly length?: readonly [low: number, high: number];
  /** Set if the strategy needs many operations to complete, which slow links and disks would prevent. */
  readonly prefersFastHardware?: true;
  readonly hasSlowDisks?: true;
  /**
   * Restricts the options that most scenarios vary. `modes` varies only flags and choices. `limits` varies only counts,
   * and sets them to their minimum. Neither changes the timeouts, on which the timing of the faults is based.
   */
  readonly varies?: 'modes' | 'limits';
  /** Set if the strategy is pointless for a protocol that needs a reliable network. */
  readonly disturbsNetwork?: true;
  /** Set if the persistent faults must spare the last replica, so that clients depend on that replica. */
  readonly dependsOnLastReplica?: true;
  /** Set if the persistent faults begin this many timeouts before the end of the fault phase, at the earliest. */
  readonly failsInLast?: number;
  /** What a protocol must support. If it does not, another kind of scenario takes the turn. */
  readonly needs?: 'clients' | 'leadership' | 'operator';
  /**
   * When progress is required: never, once the faults have healed, while some faults persist, or throughout a run that
   * has only faults that the protocol should mask.
   */
  readonly liveness: 'none' | 'healed' | 'persistent' | 'throughout';
}

/** Faults that any scenario may include, so that rare combinations occur too (Groce et al. 2012). */
const occasional: Strategy['faults'] = [
  [network.messageFaults, 0.2],
  [network.slowLinks, 0.1],
  [patterns.laggingNode, 0.1],
  [patterns.clockJumps, 0.1],
  [patterns.stalledDisks, 0.05],
  [patterns.byzantineNodes, 0.8],
  [operator.leadershipTransfers, 0.1],
  [operator.membershipChanges, 0.1],
];

const mostlySlow: Strategy['clients'] = [
  [slowClients, 6],
  [readingClients, 1],
  [busyClients, 1],
];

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

/** Tests durability: nodes restart right after they have made a promise. */
export const restarts: Strategy = {
  name: 'restarts',
  faults: [
    [patterns.faultAtStep, 1],
    [patterns.faultAtStep, 0.5],
    [patterns.quickRestarts, 0.5],
    [patterns.clusterRestarts, 0.5],
    [patterns.leaderChurn, 0.6],
    [patterns.shortLeadership, 0.3],
    [network.cutLinks, 0.4],
    [network.partitions, 0.4],
    ...occasional,
  ],
  clients: mostlySlow,
  liveness: 'none',
};

/** Exposes acknowledgements that are sent before their data is durable. */
export const unsyncedWrites: Strategy = {
  name: 'unsynced-writes',
  hasSlowDisks: true,
  needs: 'clients',
  faults: [
    [patterns.restartsAfterResponse, 1],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[slowClients, 1]],
  sizes: [3],
  length: [8, 14],
  liveness: 'none',
};

/** Exposes votes and other promises between servers that are sent before they are durable. */
export const unsyncedPromises: Strategy = {
  name: 'unsynced-promises',
  hasSlowDisks: true,
  faults: [
    [patterns.restartsAfterUnsyncedMessages, 1],
    [network.bridges, 0.5],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[slowClients, 1]],
  sizes: [3],
  length: [8, 14],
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

/** Tests membership changes that only some nodes have seen. */
export const reconfiguration: Strategy = {
  name: 'reconfiguration',
  faults: [
    [operator.changesInMinority, 0.8],
    [operator.membershipChanges, 0.3],
    [network.partitions, 0.7],
    [patterns.leaderChurn, 0.3],
    [operator.leadershipTransfers, 0.3],
  ],
  clients: mostlySlow,
  sizes: [3, 4, 4, 5],
  needs: 'operator',
  liveness: 'none',
};

/** Exposes a node that returns to an earlier membership when it restarts. */
export const changedMembers: Strategy = {
  name: 'changed-members',
  prefersFastHardware: true,
  varies: 'modes',
  needs: 'operator',
  faults: [
    [operator.earlyChanges, 1],
    [network.partitions, 1],
    [patterns.quickRestarts, 1],
  ],
  clients: [[steadyClients, 1]],
  sizes: [3, 5],
  liveness: 'none',
};

const beforeRecovery: Strategy['faults'] = [
  [patterns.leaderChurn, 0.5],
  [patterns.shortLeadership, 0.2],
  [patterns.quickRestarts, 0.25],
  [patterns.clusterRestarts, 0.2],
  [patterns.faultAtStep, 0.35],
  [network.cutLinks, 0.25],
  [patterns.laggingNode, 0.4],
  [network.messageFaults, 0.4],
  [network.slowLinks, 0.2],
];

/** Looks for states from which the cluster does not recover. */
export const recovery: Strategy = {
  name: 'recovery',
  faults: [
    ...beforeRecovery,
    [operator.leadershipTransfers, 0.4],
    [operator.membershipChanges, 0.3],
    [patterns.clockJumps, 0.1],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[persistentClients, 1]],
  liveness: 'healed',
};

/** Interrupts state transfers, to expose nodes that never catch up. */
export const catchUp: Strategy = {
  name: 'catch-up',
  faults: [
    [patterns.interruptedCatchUp, 1],
    [patterns.interruptedCatchUp, 0.3],
    [network.messageFaults, 0.3],
    [patterns.byzantineNodes, 0.5],
  ],
  clients: [[persistentClients, 1]],
  liveness: 'healed',
};

/** Looks for stalls that a healthy majority would mask, and that healing would end. */
export const degraded: Strategy = {
  name: 'degraded',
  faults: [
    ...beforeRecovery,
    [operator.oneTransfer, 0.4],
    [patterns.interruptedCatchUp, 0.3],
    [operator.repeatedAddition, 0.3],
  ],
  clients: [[persistentClients, 1]],
  liveness: 'persistent',
};

/** Exposes a replica that never catches up, which a healthy majority would mask. */
export const neededReplica: Strategy = {
  name: 'needed-replica',
  dependsOnLastReplica: true,
  failsInLast: 1.5,
  faults: [[patterns.lossyCatchUp, 1]],
  clients: [[persistentClients, 1]],
  sizes: [3],
  length: [8, 12],
  liveness: 'persistent',
};

/** Looks for stalls during routine operations. */
export const operations: Strategy = {
  name: 'operations',
  needs: 'clients',
  faults: [
    [operator.leadershipTransfers, 0.9],
    [operator.membershipChanges, 0.3],
    [operator.rollingRestarts, 0.4],
  ],
  clients: [[persistentClients, 1]],
  liveness: 'throughout',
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

/** Interrupts a step that involves several nodes, and then the recovery from that interruption. */
export const cascade: Strategy = {
  name: 'cascade',
  varies: 'modes',
  prefersFastHardware: true,
  faults: [
    [patterns.interruptedBroadcasts, 1],
    [patterns.interruptedBroadcasts, 1],
    [patterns.interruptedBroadcasts, 0.5],
    [patterns.byzantineNodes, 0.8],
  ],
  clients: [[steadyClients, 1]],
  length: [20, 30],
  liveness: 'none',
};

/** Exposes decisions of a failover that are announced before they are durable, and are then made differently. */
export const unsyncedFailover: Strategy = {
  name: 'unsynced-failover',
  faults: [
    [patterns.restartsAfterUnsyncedMessages, 1],
    [patterns.leaderChurn, 0.6],
    [network.cutLinks, 0.4],
  ],
  clients: [[scatteredClients, 1]],
  liveness: 'healed',
};

/** Exposes a restart that recovers an inconsistent state, such as the first of two writes that belong together. */
export const tornWrites: Strategy = {
  name: 'torn-writes',
  faults: [
    [patterns.tornWrites, 0.8],
    [patterns.tornWrites, 0.4],
    [patterns.quickRestarts, 0.5],
    [network.heavyLoss, 0.25],
    [network.cutLinks, 0.5],
  ],
  clients: [[scatteredClients, 1]],
  liveness: 'healed',
};

/** Exposes a leader that still serves reads in the first moments of its successor. */
export const earlySuccessor: Strategy = {
  name: 'early-successor',
  varies: 'modes',
  disturbsNetwork: true,
  prefersFastHardware: true,
  needs: 'leadership',
  faults: [[network.gradualIsolation, 1]],
  clients: [[rareWriters, 1]],
  sizes: [3],
  liveness: 'none',
};

/** Exposes timeouts and estimates that stay too long after an outage, and delay the reaction to the next failure. */
export const secondFailure: Strategy = {
  name: 'second-failure',
  failsInLast: 0.5,
  faults: [[patterns.longOutage, 1]],
  clients: [[persistentClients, 1]],
  sizes: [3],
  length: [20, 30],
  liveness: 'persistent',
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

/** Exposes entries of earlier terms that count as committed: no leader gets further than its first response. */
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
