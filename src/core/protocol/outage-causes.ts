import type { Sample } from '../metrics/metric.ts';
import type { AppointerMark } from '../metrics/timeline/timeline.ts';
import type { Microseconds, NodeId } from '../sim/message.ts';
import type { Status } from '../sim/world.ts';
import type { ProtocolDefinition } from './definition.ts';

/** A cluster at a time at which it did not work. */
export interface BlockedCluster {
  readonly protocol: ProtocolDefinition;
  readonly options: Readonly<Record<string, unknown>>;
  readonly servers: readonly NodeId[];
  readonly members: readonly NodeId[];
  /** The members that hold replicated state. */
  readonly replicas: readonly NodeId[];
  /** The nodes that appoint the leader, or null if the members elect it. */
  readonly appointers: readonly NodeId[] | null;
  /** The node that became leader last, whether or not it still works. */
  readonly leader: NodeId | undefined;
  /** False if the service has stopped for good, which a fault that only slows it cannot explain. */
  readonly isOutage: boolean;
  /** True if every server runs and no link is cut. */
  readonly isIntact: boolean;
  /** A wait for service that is longer than this counts as an outage. */
  readonly outageThresholdUs: Microseconds;
  /** The time until the end of the run. */
  readonly remainingUs: Microseconds;
  /** The periods of doubt about a transaction that were in progress at this time. */
  readonly timesInDoubt: readonly Sample[];
  /** Whether any node reached this mark at any time of the run. */
  hasReached(mark: string): boolean;
  nameOf(node: NodeId): string;
  /** Records that a setting explains the cause, and returns its name for the sentence. */
  blame(setting: string): string;
  optionsOf(node: NodeId): Readonly<Record<string, unknown>>;
  /** A node's state at the end of the run. Returns null if the node is down then, or if a leader was elected after this time. */
  leaderlessStatusOf(node: NodeId): Status | null;
  fixedRoleOf(node: NodeId): string | null;
  plays(node: NodeId, role: string): boolean;
  /** Whether a node is neither down nor paused, and is not waiting for a stalled disk. */
  isRunning(node: NodeId): boolean;
  isSuspected(node: NodeId): boolean;
  areLinked(one: NodeId, other: NodeId): boolean;
  /** Whether a node runs, and can exchange messages with a running majority of `voters`. */
  hasQuorum(node: NodeId, voters: readonly NodeId[]): boolean;
  /** How a node is out of service, such as `was cut off`. Returns null if it runs and reaches another member. */
  troubleOf(node: NodeId): string | null;
  /** Describes the nodes that are up but cannot work, such as `n2 was paused`. Returns null if there are none. */
  suspendedAmong(nodes: readonly NodeId[]): string | null;
}

/** Returns one sentence, or null if this cause was not present. */
export type OutageCause = (cluster: BlockedCluster) => string | null;

/**
 * What can block a family of protocols. The runner tries the members in this order, between the causes that any protocol
 * can have, and reports the first sentence.
 */
export interface OutageCauses {
  /**
   * Whether a cluster belongs to the family. The fields that a definition already declares decide this, so a user's
   * protocol gets the same sentences as the built-in one that it extends or resembles.
   */
  appliesTo(cluster: BlockedCluster): boolean;
  /** The sentences whose cause remains however long the run continues. */
  readonly permanent?: readonly string[];
  /** Too few of the nodes that the protocol needs can work. A new leader would not help. */
  readonly missingNodes?: OutageCause;
  /** How long a successor must wait for the lease of a lost leader. */
  readonly leaseUs?: (cluster: BlockedCluster) => Microseconds;
  /** Why no node replaced a leader that was suspected, as a clause that follows "because". */
  readonly noSuccessor?: (marks: readonly AppointerMark[], cluster: BlockedCluster) => string | null;
  /** The leader works, but waits for a node that does not. */
  readonly awaitedNode?: OutageCause;
  /** The nodes and the network work, but the protocol's own state blocks it. */
  readonly stuckState?: OutageCause;
}
