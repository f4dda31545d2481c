import type { Request } from '../../../core/models/client.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Ballot } from '../shared/ballot.ts';
import type { Vote } from '../shared/vote.ts';

/** The value of a slot: a client command, or null for a no-op that fills a gap. */
export type Command = Request | null;

/** A vote in one slot, as reported in a promise. */
export interface SlotVote extends Vote<Command> {
  readonly slot: number;
}

/** Phase 1a for all slots starting at `first`. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: Ballot;
  readonly first: number;
  /**
   * True if the leader requested this ballot. Acceptors then respond even if they have recently heard from that leader.
   */
  readonly transfer?: true;
}

/**
 * Phase 1b. Reports the commands that the acceptor knows to be chosen starting at `first`, and its votes in later
 * slots.
 */
export interface Promised {
  readonly type: 'Promise';
  readonly ballot: Ballot;
  readonly first: number;
  readonly chosen: readonly Command[];
  readonly votes: readonly SlotVote[];
}

/** Phase 2a for consecutive slots starting at `first`. */
export interface Accept {
  readonly type: 'Accept';
  readonly ballot: Ballot;
  readonly first: number;
  readonly commands: readonly Command[];
}

/** Phase 2b. Accepts all commands in the Accept message that started at slot `first`. */
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: Ballot;
  readonly first: number;
}

/** Rejects a Prepare, Accept or Heartbeat because the acceptor has promised a higher ballot. */
export interface Rejected {
  readonly type: 'Rejected';
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/** Announces the commands chosen in consecutive slots starting at `first`. */
export interface Decided {
  readonly type: 'Decided';
  readonly first: number;
  readonly commands: readonly Command[];
}

/** Requests the chosen commands starting at slot `first`. */
export interface DecidedRequest {
  readonly type: 'DecidedRequest';
  readonly first: number;
}

/** The leader's heartbeat. `chosen` is the number of consecutive slots that the leader knows to be chosen. */
export interface Heartbeat {
  readonly type: 'Heartbeat';
  readonly ballot: Ballot;
  readonly chosen: number;
  /** Set by a leader that is shutting down. The named replica should start a new ballot immediately. */
  readonly successor?: NodeId;
}

/** Acknowledges a heartbeat from the leader of this ballot. */
export interface HeartbeatReply {
  readonly type: 'HeartbeatReply';
  readonly ballot: Ballot;
}

/** The state of the state machine after executing slot `index`. */
export interface SnapshotOfState {
  readonly index: number;
  readonly state: Json;
}

/** Sent to a replica that is missing compacted slots. */
export interface Snapshot {
  readonly type: 'Snapshot';
  readonly snapshot: SnapshotOfState;
}

export type MultiPaxosMessage =
  Prepare | Promised | Accept | Accepted | Rejected | Decided | DecidedRequest | Heartbeat | HeartbeatReply | Snapshot;

// The lint rules ban the bare identifier `Promise` in simulated code, so the message name is written as a string.
const PROMISE = 'Promise';

export const receives = {
  Prepare: true,
  [PROMISE]: true,
  Accept: true,
  Accepted: true,
  Rejected: true,
  Decided: true,
  DecidedRequest: true,
  Heartbeat: true,
  HeartbeatReply: true,
  Snapshot: true,
  Request: true,
} as const;
