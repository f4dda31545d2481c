import type { Request } from '../../../core/models/client.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Ballot } from '../../consensus/shared/ballot.ts';

/** The members of the chain, from head to tail. */
export interface Configuration {
  readonly number: number;
  readonly chain: readonly NodeId[];
  /**
   * True if the tail has the complete history. A new tail may lack the latest updates, and sends no replies until it
   * has received them.
   */
  readonly isComplete: boolean;
}

/** An update in the history, with its client and the number of the configuration in which the head accepted it. */
export interface Entry {
  readonly number: number;
  readonly client: NodeId;
  readonly request: Request;
}

// === Along the chain =================================================================================================

/** Carries updates from a server to its successor. */
export interface Update {
  readonly type: 'Update';
  /** The replication session number from the `Position` message that started this transfer. */
  readonly session: number;
  /**
   * True for the first message of a replication session. On receiving that message, the successor truncates its history
   * to the length `after`.
   */
  readonly isFirst: boolean;
  readonly after: number;
  readonly entries: readonly Entry[];
  /** The length of the sender's history. */
  readonly total: number;
}

/** Periodically reports a server's replication progress to its predecessor. */
export interface Position {
  readonly type: 'Position';
  readonly number: number;
  readonly session: number;
  readonly length: number;
  /** The configuration number of the sender's last entry, or 0 if its history is empty. */
  readonly lastNumber: number;
  /** True if the sender has received the first `Update` of this session. */
  readonly isSynced: boolean;
  /** The highest index that the sender knows to have reached the tail. */
  readonly committed: number;
}

/** With `reads: any`, propagates the commit index from the tail towards the head. */
export interface Ack {
  readonly type: 'Ack';
  readonly committed: number;
}

// === Clients =========================================================================================================

/** Forwards a client request to the head or the tail. The reply goes directly to the client. */
export interface Forward {
  readonly type: 'Forward';
  /** True for a read that must pass down the chain like an update, because the sender has no read lease. */
  readonly isOrdered?: true;
  readonly client: NodeId;
  readonly request: Request;
}

/** Asks the tail for its commit index when a read finds a dirty (possibly uncommitted) version. */
export interface VersionQuery {
  readonly type: 'VersionQuery';
  readonly number: number;
  readonly client: NodeId;
  readonly request: Request;
}

export interface Version {
  readonly type: 'Version';
  readonly committed: number;
  readonly client: NodeId;
  readonly request: Request;
}

// === The master ======================================================================================================

/** A heartbeat from a server to the masters. */
export interface Ping {
  readonly type: 'Ping';
  readonly number: number;
  /** True if the sender has caught up with its predecessor, or with the tail if the sender is not in the chain. */
  readonly isCaughtUp: boolean;
  /** The send time on the sender's clock, which is echoed in the reply. */
  readonly sentUs: Microseconds;
}

/** Announces the current configuration, either in reply to a ping or after a change. */
export interface Membership {
  readonly type: 'Membership';
  readonly configuration: Configuration;
  /** The start of the server's read lease (`sentUs` of its ping), or null if no lease is granted. */
  readonly servesSince: Microseconds | null;
}

/** A heartbeat between masters, which carries the latest decided configuration. */
export interface Decided extends AcceptedConfiguration {
  readonly type: 'Decided';
  readonly sentUs: Microseconds;
}

/** Phase 1a of the Paxos round in which the masters choose a configuration. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: Ballot;
}

export interface Prepared {
  readonly type: 'Prepared';
  readonly ballot: Ballot;
  readonly accepted: AcceptedConfiguration;
  /** The nodes that the sender suspects. A server is removed only if a majority of masters suspects it. */
  readonly silent: readonly NodeId[];
}

export interface Accept {
  readonly type: 'Accept';
  readonly ballot: Ballot;
  readonly configuration: Configuration;
}

export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: Ballot;
}

/** The last proposal that a master accepted. */
export interface AcceptedConfiguration {
  readonly ballot: Ballot;
  readonly configuration: Configuration;
}

export type ChainMessage =
  | Update
  | Position
  | Ack
  | Forward
  | VersionQuery
  | Version
  | Ping
  | Membership
  | Decided
  | Prepare
  | Prepared
  | Accept
  | Accepted;
