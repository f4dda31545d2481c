import type { Disk } from './disk/disk-types.ts';
import type { Message, Microseconds, NodeId } from './message.ts';

/** A read-only view of a running simulation, used by properties, metrics, faults and reports. */
export interface World {
  /** Returns the virtual time since the start of the run. */
  now(): Microseconds;
  /** The servers in order, excluding clients. */
  readonly servers: readonly NodeId[];
  /** The current cluster members, in order. All servers are members unless a fault changes the membership. */
  readonly members: readonly NodeId[];
  /** With `clients.from`, these are the servers whose programs report operations. */
  readonly clients: readonly NodeId[];
  nameOf(node: NodeId): string;
  /** Returns true if the node is neither crashed nor paused. */
  isUp(node: NodeId): boolean;
  /** @internal Whether the process is shutting down. */
  isStopping?(node: NodeId): boolean;
  /** @internal Whether the node has never run, although no fault keeps it down. */
  isYetToStart?(node: NodeId): boolean;
  isDown(node: NodeId): boolean;
  isPaused(node: NodeId): boolean;
  /** Returns true if the directed link is currently blocked. */
  isBlocked(from: NodeId, to: NodeId): boolean;
  /** Returns the role that the node last announced, or the role assigned by the scenario. */
  roleOf(node: NodeId): string;
  /** Returns true if the scenario or protocol permanently assigns this role to the node. */
  plays(node: NodeId, role: string): boolean;
  /** @internal The servers that have the same fixed role as this one, including itself. */
  peersOf?(node: NodeId): readonly NodeId[];
  /** @internal The protocol options of a server, with the changes of its deployments. */
  optionsOf?(node: NodeId): object;
  epochOf(node: NodeId): number;
  /** Returns the node's disk. Callers must not write to it. */
  diskOf(node: NodeId): Disk;
  /** Returns the result of the node's `status()`, or null while it is down. */
  statusOf(node: NodeId): Status | null;
  /** Returns the number of messages of this type sent since the start of the run. */
  sent(type: Message['type']): number;
  /** The servers that are expected to keep up with the log. A learner is one of them, and a removed node is not. */
  readonly membersAndLearners: readonly NodeId[];
  /**
   * Returns true if a fault has ever made the node send false messages. From then on, its observations, writes and
   * messages are untrusted, and properties and metrics ignore them.
   */
  hasLied(node: NodeId): boolean;
  /** Returns true if a Byzantine fault, including `silent`, is active on the node. */
  isLying(node: NodeId): boolean;
  /** Returns the time at which the node became Byzantine, or null if it is not Byzantine now. */
  lyingSince(node: NodeId): Microseconds | null;
  /**
   * Returns the remaining time during which faults prevent the node from making progress. The result is Infinity if the
   * node is down, paused or waiting for a stalled sync. During a slow sync, the result is the time until the sync
   * completes. In all other cases, the result is 0.
   */
  heldFor(node: NodeId): Microseconds;
  /**
   * Returns the remaining time during which faults prevent any message from arriving on a link. The result is Infinity
   * if the link is blocked or drops every message.
   */
  silentFor(from: NodeId, to: NodeId): Microseconds;
}

/** A node's state as plain data, for failure reports. */
export type Status = Readonly<Record<string, unknown>>;
