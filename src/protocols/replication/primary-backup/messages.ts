import type { Request } from '../../../core/models/client.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';

/** An update, with the number of the view in which the primary accepted it. */
export interface Entry {
  readonly view: number;
  readonly command: Request;
}

/** The end of a log. Positions are compared by the view of the last entry, then by length. */
export interface Position {
  readonly view: number;
  readonly length: number;
}

/** A replica's heartbeat to the view service, which includes the latest view that the replica knows. */
export interface Ping {
  readonly type: 'Ping';
  readonly view: number;
  readonly position: Position;
  /** True if the sender is serving as primary of this view and every backup has all committed updates. */
  readonly acknowledges: boolean;
  /** The joining replicas that have nearly caught up. Only the primary fills in this list. */
  readonly synced: readonly NodeId[];
  /** The sender's local time, which is echoed in the reply. */
  readonly sentUs: Microseconds;
  /** The replica is stopping and asks to be removed from the view. */
  readonly leaving?: true;
  /** The primary asks for a switchover to this backup, which has its whole log. */
  readonly successor?: NodeId;
  /** The backups whose connections to the primary have closed. */
  readonly disconnected?: readonly NodeId[];
  /** The sender's priority, unless it is the default. */
  readonly priority?: number;
}

/** With `voting`, the primary's heartbeat to all other replicas. */
export interface Beacon {
  readonly type: 'Beacon';
  readonly view: number;
}

/** With `voting`, a replica's vote to replace the primary. */
export interface PrimaryLost {
  readonly type: 'PrimaryLost';
}

/**
 * The reply to a Ping, describing the current view. During a view change, `primary` is null and no replica may serve
 * requests.
 */
export interface View {
  readonly type: 'View';
  readonly number: number;
  readonly primary: NodeId | null;
  readonly backups: readonly NodeId[];
  /** Replicas that will become backups once they have caught up. */
  readonly joining: readonly NodeId[];
  /** Copied from the Ping. */
  readonly sentUs: Microseconds;
  /** Duration of the primary's read lease, measured from `sentUs`. 0 means no lease. */
  readonly lease: Microseconds;
  /** With `failsafe`, the replicas that the view service does not suspect. */
  readonly alive?: readonly NodeId[];
}

/** Sent by the primary to append entries after `previous`, which must already be in the backup's log. */
export interface Replicate {
  readonly type: 'Replicate';
  readonly view: number;
  readonly previous: Position;
  readonly entries: readonly Entry[];
  readonly committed: number;
  /** Identifies the request and is echoed in the reply. Retransmissions reuse the same number. */
  readonly exchange: number;
}

/** A backup's reply to a Replicate or Transfer message. */
export interface ReplicateAck {
  readonly type: 'ReplicateAck';
  readonly view: number;
  /** The index up to which the backup's log matches the primary's, or null if that is not known yet. */
  readonly held: number | null;
  /** The end of the backup's log if the preceding entry was missing, otherwise null. */
  readonly position: Position | null;
  /** True if the backup ignored the message because it came from an earlier view. */
  readonly refused: boolean;
  /**
   * In a reply to a Transfer, the number of entries received so far, whether or not they are installed. In other
   * replies, this field is null.
   */
  readonly received: number | null;
  readonly exchange: number;
}

/** One chunk of a state transfer: the entries after `previous`. The transfer is complete at `total` entries. */
export interface Transfer {
  readonly type: 'Transfer';
  readonly view: number;
  readonly previous: Position;
  readonly entries: readonly Entry[];
  readonly total: number;
  readonly exchange: number;
}

/**
 * An indirect ping for the SWIM detector. The view service sends it to the other replicas, which forward it to the
 * target.
 */
export interface PingRequest {
  readonly type: 'PingRequest';
  readonly target: NodeId;
  /** Set if a primary sends the request directly, as a probe for `failsafe`. */
  readonly view?: number;
  readonly sentUs?: Microseconds;
}

/** The target's reply, which returns along the same path. */
export interface PingAck {
  readonly type: 'PingAck';
  readonly target: NodeId;
  /** The send time of the probe that this reply answers, with `failsafe`. */
  readonly sentUs?: Microseconds;
}

/** The persistent state of the view service. */
export interface ViewState {
  readonly number: number;
  /** The current primary, or null during a view change, when no replica serves requests. */
  readonly primary: NodeId | null;
  readonly backups: readonly NodeId[];
  /**
   * True once the primary has confirmed that it is serving with these backups. The primary cannot be replaced until it
   * has sent this confirmation.
   */
  readonly acknowledged: boolean;
  /** During a view change, the primary of the previous view. */
  readonly deposed: NodeId | null;
  /** During a switchover, the backup that the operator chose. */
  readonly successor?: NodeId;
  /** With `maxLag`, the log length that the primary last reported. */
  readonly primaryLength?: number;
}

/** A copy of the state of a replicated view service. Copies are ordered by ballot, then by version. */
export interface ViewCopy {
  readonly ballot: number;
  readonly version: number;
  readonly state: ViewState;
}

/**
 * A message between members of the view service. A candidate sends this message to request a promise. The leader sends
 * this message as a heartbeat and to replicate its state.
 */
export interface ViewSync {
  readonly type: 'ViewSync';
  readonly ballot: number;
  /** The replication round, or 0 if the sender is a candidate. */
  readonly round: number;
  /** The leader's state, or null if the sender is a candidate. */
  readonly copy: ViewCopy | null;
}

/** The response to a ViewSync. The request was rejected if `promised` is greater than `ballot`. */
export interface ViewSyncAck {
  readonly type: 'ViewSyncAck';
  readonly ballot: number;
  readonly round: number;
  readonly promised: number;
  readonly copy: ViewCopy | null;
}

export type PrimaryBackupMessage =
  | Ping
  | Beacon
  | PrimaryLost
  | View
  | Replicate
  | ReplicateAck
  | Transfer
  | PingRequest
  | PingAck
  | ViewSync
  | ViewSyncAck;

/** The view with which the view service starts. */
export function firstView(primary: NodeId): ViewState {
  return { number: 1, primary, backups: [], acknowledged: false, deposed: null };
}
