import type { Microseconds, NodeId } from '../sim/message.ts';

/** A server that a fault disabled. */
export interface Disabled {
  readonly node: NodeId;
  /** Whether a surviving node already suspected this server. */
  readonly suspected: boolean;
}

/** A fault episode and the information that metrics need about it. */
export interface MeasuredEpisode {
  readonly id: number;
  readonly nodes: readonly NodeId[];
  /**
   * For failure detector protocols, the servers that this fault disabled while other servers kept running. The list is
   * empty for other protocols.
   */
  disabled: readonly Disabled[];
  readonly startUs: Microseconds;
  /** The end time, or null if the fault is still active or is permanent. */
  endUs: Microseconds | null;
  /** True if the fault crashed or paused a node, cut links, or disabled the leader in any other way. */
  disrupts: boolean;
  /** True if only the clients' results can show whether the fault interrupted the service. */
  readonly mayDisrupt?: boolean;
  /** The nodes that the fault keeps from working, and the directed links that it cuts. */
  readonly impact?: { readonly stopped: readonly NodeId[]; readonly cut: readonly (readonly [NodeId, NodeId])[] };
  /** The cluster members when the fault started. */
  readonly members: readonly NodeId[];
  /**
   * The leader that the fault disabled or, if it disabled none, the leader at the start of the fault. This field is
   * null if there was no leader.
   */
  holder: NodeId | null;
  holderEpoch: number;
  /**
   * Whether the leader was already suspected before the fault. This field applies to protocols that retract suspicions.
   */
  wasSuspected: boolean;
  /** True if the fault disabled the leader, so that it could not run or was cut off from the nodes that it needs. */
  disablesLeader: boolean;
  /**
   * The time at which the fault disabled the leader, which may be after the fault started. If the fault did not disable
   * the leader, this field holds the fault's start time.
   */
  hitUs: Microseconds;
  /** When it became certain that the leader was disabled. This is after `hitUs` if its links were only slow or lossy. */
  confirmedUs?: Microseconds;
  /** The time at which another fault disabled the same leader after it had recovered, or null if no fault did. */
  hitAgainUs: Microseconds | null;
}
