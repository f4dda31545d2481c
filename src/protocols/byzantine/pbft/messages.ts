import type { Request } from '../../../core/models/client.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Signed } from '../../../core/sim/signatures.ts';

/** A client request and the client that is waiting for the reply. */
export interface Order {
  readonly client: NodeId;
  readonly request: Request;
}

/** The hash that identifies a request in votes. */
export type Digest = number;

/**
 * The signed content of a pre-prepare or prepare message, which binds a request digest to a view and sequence number.
 */
export interface Statement {
  readonly phase: 'pre-prepare' | 'prepare';
  readonly view: number;
  readonly number: number;
  readonly digest: Digest;
}

/**
 * The primary assigns a sequence number to a request. A null request is a no-op that fills a gap after a view change.
 */
export interface PrePrepare {
  readonly type: 'PrePrepare';
  readonly statement: Signed<Statement>;
  readonly order: Order | null;
}

/** A backup announces that it has accepted a pre-prepare. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly statement: Signed<Statement>;
}

/** A replica announces that it has prepared a request. */
export interface Commit {
  readonly type: 'Commit';
  readonly view: number;
  readonly number: number;
  readonly digest: Digest;
}

/** A backup relays a client request to the primary. */
export interface Forward {
  readonly type: 'Forward';
  readonly order: Order;
}

/** The digest of a replica's state after it executed a sequence number. */
export interface Position {
  readonly number: number;
  readonly digest: Digest;
}

export interface Checkpoint {
  readonly type: 'Checkpoint';
  readonly position: Signed<Position>;
}

/** A checkpoint with the signatures of a quorum as proof. */
export interface StableCheckpoint extends Position {
  readonly proof: readonly Signed<Position>[];
  readonly state: Json;
}

/** A prepared certificate: the pre-prepare and matching prepares from 2f backups. */
export interface Certificate {
  readonly proposal: PrePrepare;
  readonly prepares: readonly Signed<Statement>[];
}

/**
 * The content of a view-change message. The sender stops participating in earlier views and reports the requests that
 * it prepared in those views.
 */
export interface Change {
  readonly view: number;
  readonly stable: Position;
  readonly proof: readonly Signed<Position>[];
  readonly prepared: readonly Certificate[];
}

export interface ViewChange {
  readonly type: 'ViewChange';
  readonly change: Signed<Change>;
}

/** The content of a new-view message: a quorum of view changes and the pre-prepares that they imply. */
export interface Opening {
  readonly view: number;
  readonly changes: readonly Signed<Change>[];
  readonly proposals: readonly PrePrepare[];
}

export interface NewView {
  readonly type: 'NewView';
  readonly opening: Signed<Opening>;
}

/** Reports a replica's progress, so that its peers can retransmit the messages that the replica has missed. */
export interface Progress {
  readonly type: 'Progress';
  readonly view: number;
  readonly isEntered: boolean;
  readonly executed: number;
  /** The sequence number of the sender's stable checkpoint. */
  readonly stable: number;
}

/**
 * Reports an executed request to a lagging replica. That replica accepts the request once it has received f + 1
 * matching reports.
 */
export interface Executed {
  readonly type: 'Executed';
  readonly number: number;
  readonly order: Order | null;
}

/** Transfers a checkpointed state to a lagging replica if the requests that it missed have already been discarded. */
export interface State {
  readonly type: 'State';
  readonly checkpoint: StableCheckpoint;
}

export type PbftMessage =
  PrePrepare | Prepare | Commit | Forward | Checkpoint | ViewChange | NewView | Progress | Executed | State;
