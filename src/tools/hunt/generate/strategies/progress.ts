import { persistentClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import * as network from '../network-patterns.ts';
import * as operator from '../operator-patterns.ts';
import type { Strategy } from './strategy.ts';

// Strategies that look for stalls.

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

/** Removes the leader for good, and injects no other fault. */
export const lostLeader: Strategy = {
  name: 'lost-leader',
  faults: [],
  clients: [[persistentClients, 1]],
  sizes: [3],
  length: [3, 5],
  failsInLast: 1,
  losesLeader: true,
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
