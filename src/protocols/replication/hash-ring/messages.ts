import type { Request } from '../../../core/models/client.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Entries } from './entries.ts';

/** The replica assignment of a key range. */
export interface Range {
  /** Each epoch of a range has one owner. */
  readonly epoch: number;
  /** The replicas, starting with the owner. */
  readonly holders: readonly NodeId[];
  /**
   * During a handover, the replicas of the last epoch in which the range served clients. The field is null once the new
   * owner may serve the range.
   */
  readonly from: readonly NodeId[] | null;
  /** True if every replica has all the data. */
  readonly isWhole: boolean;
}

/** The cluster membership and the assignment of ranges to nodes. */
export interface Layout {
  readonly number: number;
  readonly members: readonly NodeId[];
  /** The members that an operator has removed. These members leave the cluster once their data has been transferred. */
  readonly leaving: readonly NodeId[];
  /** The members that are neither leaving nor suspected of having failed. Key ranges are placed on these nodes. */
  readonly present: readonly NodeId[];
  readonly ranges: readonly Range[];
  /** A hash salt that is chosen at random when the cluster is created, so that token positions differ between runs. */
  readonly salt: number;
}

export const NO_LAYOUT: Layout = { number: 0, members: [], leaving: [], present: [], ranges: [], salt: 0 };

/** Returns the indexes of the ranges that were replaced. Layouts share the ranges that did not change. */
export function replacedRanges(before: readonly Range[], after: readonly Range[]): readonly number[] {
  const indexes: number[] = [];
  if (before === after) return indexes;
  for (let index = 0; index < after.length; index += 1) {
    if (index >= before.length || after[index] !== before[index]) indexes.push(index);
  }
  return indexes;
}

// === The coordinator =================================================================================================

/** A heartbeat from a node to the coordinator. */
export interface Ping {
  readonly type: 'Ping';
  /** The version number of the sender's cluster layout. */
  readonly number: number;
  /** The send time on the sender's clock. */
  readonly sentUs: Microseconds;
}

/** The coordinator sends the layout to all nodes after a change, and to any node whose layout is stale. */
export interface News {
  readonly type: 'News';
  readonly layout: Layout;
}

/**
 * Reports that a majority of the replicas (or all of them, if `isWhole`) have the data. The owner cannot serve clients
 * until it has sent this report.
 */
export interface Ready {
  readonly type: 'Ready';
  readonly range: number;
  readonly epoch: number;
  readonly isWhole: boolean;
}

/** Acknowledges a Ready message once the coordinator has persisted the report. */
export interface Noted {
  readonly type: 'Noted';
  readonly number: number;
}

// === Among nodes =====================================================================================================

/** A new owner requests the data from the previous replicas and fences off earlier owners. */
export interface Fetch {
  readonly type: 'Fetch';
  readonly range: number;
  readonly epoch: number;
}

export interface Fetched {
  readonly type: 'Fetched';
  readonly number: number;
  readonly entries: Entries;
}

/** Sends the full contents of a range from its owner to the other replicas. */
export interface Copy {
  readonly type: 'Copy';
  readonly range: number;
  readonly epoch: number;
  readonly entries: Entries;
  /** The previous replicas, which already have most of the data. */
  readonly from: readonly NodeId[];
}

/** Replicates the key-value entry that a client is writing or reading. */
export interface Store {
  readonly type: 'Store';
  readonly range: number;
  readonly epoch: number;
  readonly entries: Entries;
}

/**
 * Acknowledges a Copy or Store message. The acknowledgement means that the data is durable and that the replica has
 * seen no later epoch.
 */
export interface Stored {
  readonly type: 'Stored';
  readonly number: number;
}

// === Clients =========================================================================================================

/** Forwards a client request to the owner of its key, which replies directly to the client. */
export interface Forward {
  readonly type: 'Forward';
  /**
   * The version number of the sender's cluster layout. A receiver with an older layout queues the request until it
   * receives the newer layout.
   */
  readonly number: number;
  readonly client: NodeId;
  readonly request: Request;
}

/** The requests that an owner retransmits until they are acknowledged. */
export type Question = Fetch | Copy | Store | Ready;

export type RingMessage = Ping | News | Question | Noted | Fetched | Stored | Forward;
