import { steadyClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import * as network from '../network-patterns.ts';
import * as operator from '../operator-patterns.ts';
import { mostlySlow, type Strategy } from './strategy.ts';

// Strategies that change the members of the cluster.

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
