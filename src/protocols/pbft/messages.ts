import type { Request } from '../../models/client.js';
import type { Json } from '../../models/model.js';
import type { NodeId } from '../../sim/message.js';
import type { Signed } from '../../sim/signatures.js';

/** A client's request, and who waits for the answer. */
export interface Order {
  readonly client: NodeId;
  readonly request: Request;
}

/** Stands for an order in votes. */
export type Digest = number;

/** What a replica signs of a sequence number in a view: that it proposes this order there, or that it heard just that proposal. */
export interface Statement {
  readonly phase: 'pre-prepare' | 'prepare';
  readonly view: number;
  readonly number: number;
  readonly digest: Digest;
}

/** From the primary: this order gets this number. null: an order that does nothing, for a number that nobody had prepared. */
export interface PrePrepare {
  readonly type: 'PrePrepare';
  readonly statement: Signed<Statement>;
  readonly order: Order | null;
}

/** From a backup to all: the primary has told it the same. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly statement: Signed<Statement>;
}

/** To all: this replica has prepared it. */
export interface Commit {
  readonly type: 'Commit';
  readonly view: number;
  readonly number: number;
  readonly digest: Digest;
}

/** From a backup to the primary: what a client had asked the backup for. */
export interface Forward {
  readonly type: 'Forward';
  readonly order: Order;
}

/** What a replica's state was after a sequence number. */
export interface Position {
  readonly number: number;
  readonly digest: Digest;
}

export interface Checkpoint {
  readonly type: 'Checkpoint';
  readonly position: Signed<Position>;
}

/** A checkpoint that is proved by the signatures of a quorum. */
export interface StableCheckpoint extends Position {
  readonly proof: readonly Signed<Position>[];
  readonly state: Json;
}

/** Proves that an order was prepared: the proposal, and 2f backups that heard it. */
export interface Certificate {
  readonly proposal: PrePrepare;
  readonly prepares: readonly Signed<Statement>[];
}

/** Who asks for a view takes no more part in those below it, and says what it had prepared there. */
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

/** A new view: the changes of a quorum, and the proposals that follow from them. */
export interface Opening {
  readonly view: number;
  readonly changes: readonly Signed<Change>[];
  readonly proposals: readonly PrePrepare[];
}

export interface NewView {
  readonly type: 'NewView';
  readonly opening: Signed<Opening>;
}

/** How far a replica is. Others send what it lacks. */
export interface Progress {
  readonly type: 'Progress';
  readonly view: number;
  readonly isEntered: boolean;
  readonly executed: number;
  /** The number of its stable checkpoint. */
  readonly stable: number;
}

/** To a replica that lags behind: what was executed under a number. It believes f + 1 who say the same. */
export interface Executed {
  readonly type: 'Executed';
  readonly number: number;
  readonly order: Order | null;
}

/** To a replica that lags so far behind that the orders are kept no more. */
export interface State {
  readonly type: 'State';
  readonly checkpoint: StableCheckpoint;
}

export type PbftMessage =
  | PrePrepare
  | Prepare
  | Commit
  | Forward
  | Checkpoint
  | ViewChange
  | NewView
  | Progress
  | Executed
  | State;
