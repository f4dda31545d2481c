import type { Request } from '../../../core/models/client.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';

/** A transaction ID, consisting of the primary's epoch and the transaction's index in the history. */
export interface Zxid {
  readonly epoch: number;
  readonly index: number;
}

/** An entry in the history: a client command and the epoch in which it was broadcast. */
export interface Transaction {
  readonly epoch: number;
  readonly request: Request;
}

/** The state of the state machine after the transaction `last`. */
export interface SnapshotOfState {
  readonly last: Zxid;
  readonly state: Json;
}

/** Describes how up to date a history is. Histories are compared by current epoch, and then by last transaction. */
export interface Recency {
  readonly currentEpoch: number;
  readonly last: Zxid;
}

/** A proposed leader and the recency of its history. */
export interface Vote extends Recency {
  readonly leader: NodeId;
}

// === Phase 0: election =====================================================================================================

/**
 * Carries a vote. Servers broadcast this message during an election, and servers that already have a leader send it in
 * reply.
 */
export interface Notification {
  readonly type: 'Notification';
  /** The election round. Only votes from the same round are counted together. */
  readonly round: number;
  readonly vote: Vote;
  readonly state: 'looking' | 'following' | 'leading';
  /** With `closeOnStepDown`, set by a former leader that has received no vote since it stepped down. */
  readonly reconnects?: true;
}

// === Phase 1: discovery ====================================================================================================

/** CEPOCH in the paper. A follower reports the latest epoch that it has accepted. */
export interface FollowerInfo {
  readonly type: 'FollowerInfo';
  readonly acceptedEpoch: number;
}

/** NEWEPOCH in the paper. The prospective leader proposes an epoch later than any that its quorum has accepted. */
export interface LeaderInfo {
  readonly type: 'LeaderInfo';
  readonly epoch: number;
}

/** ACK-E in the paper. The follower promises to reject earlier epochs and reports how recent its history is. */
export interface AckEpoch extends Recency {
  readonly type: 'AckEpoch';
  readonly epoch: number;
  /**
   * False if the follower had already accepted this epoch, possibly from another leader. In that case, the message is
   * not a promise but only a request for the history.
   */
  readonly isNew: boolean;
}

// === Phase 2: synchronisation ==============================================================================================

/** NEWLEADER in the paper, combined with the DIFF, TRUNC or SNAP that synchronises the follower's history. */
export interface NewLeader {
  readonly type: 'NewLeader';
  readonly epoch: number;
  /**
   * The last transaction that both histories share or that the snapshot covers. The follower replaces all later
   * transactions in its history.
   */
  readonly after: Zxid;
  readonly snapshot: SnapshotOfState | null;
  readonly transactions: readonly Transaction[];
}

/** ACK-LD in the paper. The follower has stored the history of the epoch. */
export interface AckNewLeader {
  readonly type: 'AckNewLeader';
  readonly epoch: number;
  readonly index: number;
}

// === Phase 3: broadcast ====================================================================================================

export interface Propose {
  readonly type: 'Propose';
  readonly epoch: number;
  readonly after: number;
  readonly transactions: readonly Transaction[];
}

/** Acknowledges that the sender's history is durable up to `index`. */
export interface Ack {
  readonly type: 'Ack';
  readonly epoch: number;
  readonly index: number;
}

/** Allows followers to deliver up to `index`. The first Commit of an epoch is COMMIT-LD, which ends synchronisation. */
export interface Commit {
  readonly type: 'Commit';
  readonly epoch: number;
  readonly index: number;
}

/** The leader's heartbeat, which repeats the commit index in case a Commit message was lost. */
export interface Ping {
  readonly type: 'Ping';
  readonly epoch: number;
  readonly committed: number;
  /** The number of the latest read that is waiting for a quorum to confirm leadership, or 0 if none is waiting. */
  readonly confirm: number;
}

export interface Pong {
  readonly type: 'Pong';
  readonly epoch: number;
  readonly index: number;
  readonly confirm: number;
}

// === Clients ===============================================================================================================

/** A client update that a follower forwards to the leader. The leader responds directly to the client. */
export interface Forward {
  readonly type: 'Forward';
  readonly client: NodeId;
  readonly request: Request;
}

/** Asks the leader for the index that a server must apply before it can serve a read. */
export interface Sync {
  readonly type: 'Sync';
  readonly client: NodeId;
  readonly request: Request;
}

export interface Synced {
  readonly type: 'Synced';
  readonly index: number;
  readonly client: NodeId;
  readonly request: Request;
}

export type ZabMessage =
  | Notification
  | FollowerInfo
  | LeaderInfo
  | AckEpoch
  | NewLeader
  | AckNewLeader
  | Propose
  | Ack
  | Commit
  | Ping
  | Pong
  | Forward
  | Sync
  | Synced;
