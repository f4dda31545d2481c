import { busyClients, type ClientPattern, readingClients, slowClients } from '../client-patterns.ts';
import * as patterns from '../fault-patterns.ts';
import * as network from '../network-patterns.ts';
import * as operator from '../operator-patterns.ts';
import type { Pattern } from '../pattern.ts';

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
  /** Set if the strategy's faults open windows that are too short for any other hardware. */
  readonly needsFastHardware?: true;
  readonly hasSlowDisks?: true;
  /** Set if one replica is farther from the other servers than they are from each other. */
  readonly hasFarReplica?: true;
  /**
   * Restricts the options that most scenarios vary. `modes` varies only flags and choices. `limits` varies only counts,
   * and sets them to their minimum. Neither changes the timeouts, on which the timing of the faults is based.
   */
  readonly varies?: 'modes' | 'limits';
  /** Set if the strategy is pointless for a protocol that needs a reliable network. */
  readonly disturbsNetwork?: true;
  /** Set if the persistent faults must spare the last replica, so that clients depend on that replica. */
  readonly dependsOnLastReplica?: true;
  /** Set if the persistent faults must hit the leader. */
  readonly losesLeader?: true;
  /** Set if the persistent faults begin this many timeouts before the end of the fault phase, at the earliest. */
  readonly failsInLast?: number;
  /** What a protocol must support. If it does not, another kind of scenario takes the turn. */
  readonly needs?: 'clients' | 'leadership' | 'operator';
  /**
   * When progress has a deadline: never, once the faults have healed, while some faults persist, or throughout a run that
   * has only faults that the protocol should mask.
   */
  readonly liveness: 'none' | 'healed' | 'persistent' | 'throughout';
}

/** Faults that any scenario may include, so that rare combinations occur too (Groce et al. 2012). */
export const occasional: Strategy['faults'] = [
  [network.messageFaults, 0.2],
  [network.slowLinks, 0.1],
  [patterns.laggingNode, 0.1],
  [patterns.clockJumps, 0.1],
  [patterns.stalledDisks, 0.05],
  [patterns.byzantineNodes, 0.8],
  [operator.leadershipTransfers, 0.1],
  [operator.membershipChanges, 0.1],
];

export const mostlySlow: Strategy['clients'] = [
  [slowClients, 6],
  [readingClients, 1],
  [busyClients, 1],
];
