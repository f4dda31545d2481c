import { heavyClients, scatteredClients, slowClients, steadyClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import * as network from '../network-patterns.ts';
import { mostlySlow, occasional, type Strategy } from './strategy.ts';

// Strategies that test what nodes remember after a crash.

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

/** Exposes a node that announces a failover decision before it is durable, and decides differently after a crash. */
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

/** Crashes nodes during disk writes, so that a node may restart with only the first of two related writes. */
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

/** Exposes files that are used before their names are durable, and recovery from a half-finished change of files. */
export const fileChanges: Strategy = {
  name: 'file-changes',
  faults: [[patterns.restartsAfterFileChanges, 1]],
  clients: [[heavyClients, 1]],
  sizes: [3],
  length: [16, 30],
  liveness: 'none',
};
