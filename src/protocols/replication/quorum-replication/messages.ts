import type { NodeId } from '../../../core/sim/message.ts';
import type { Entry } from './versions.ts';

/**
 * Records the first coordinator that contacted a replica about a write. Only that coordinator may choose the version.
 */
export interface Claim {
  /** The sequence number of the latest operation that the replica has seen from this session. */
  readonly sequence: number;
  readonly coordinator: NodeId;
  /** The number that the coordinator assigned to the operation. */
  readonly operation: number;
  /** The version number of the write, or null until the replica learns it. */
  readonly number: number | null;
}

/** Phase 1: the coordinator asks a replica for its version of a key. */
export interface Query {
  readonly type: 'Query';
  readonly operation: number;
  readonly key: string;
  /** The write whose version the coordinator wants to choose, or null for a read. */
  readonly write: { readonly session: number; readonly sequence: number } | null;
}

/** The reply to Query. */
export interface Held {
  readonly type: 'Held';
  readonly operation: number;
  readonly entry: Entry | null;
  /**
   * `claim` names the coordinator that may choose the version of the queried write. `session` is the session that
   * issued the write.
   */
  readonly claim: Claim | null;
  readonly session: number | null;
}

/** In phase 2, the coordinator asks a replica to store an entry unless the replica already has a newer version. */
export interface Store {
  readonly type: 'Store';
  readonly operation: number;
  readonly key: string;
  readonly entry: Entry;
  /** The unresponsive replica for which the receiver should store a hint, or null if the receiver is the replica. */
  readonly inPlaceOf: NodeId | null;
}

/** The reply to Store. */
export interface Stored {
  readonly type: 'Stored';
  readonly operation: number;
}

/** Delivers a hint from a fallback node to the intended replica. */
export interface HandOff {
  readonly type: 'HandOff';
  /** The name under which the sender stores the hint. */
  readonly hint: string;
  readonly key: string;
  readonly entry: Entry;
}

/** The reply to HandOff, which allows the fallback node to delete the hint. */
export interface HandedOff {
  readonly type: 'HandedOff';
  readonly hint: string;
  readonly entry: Entry;
}

export type QuorumMessage = Query | Held | Store | Stored | HandOff | HandedOff;
