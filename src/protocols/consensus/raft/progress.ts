import type { Microseconds } from '../../../core/sim/message.ts';
import type { Outgoing } from './large-snapshots.ts';

/**
 * The leader's replication state for one server (Figure 2, "Volatile state on leaders"). In the leader's own record,
 * matchIndex is the durable length of its log.
 */
export interface Progress {
  /** "Index of the next log entry to send to that server." */
  nextIndex: number;
  /** "Index of highest log entry known to be replicated on server." */
  matchIndex: number;
  /** Number of unacknowledged requests that carry entries or a snapshot chunk. */
  unanswered: number;
  /**
   * The time of the server's last reply, on the leader's clock. The initial value is the time at which this record was
   * created.
   */
  heardAt: Microseconds;
  /** The latest heartbeat round that the server acknowledged. Rounds start at 1. */
  answeredRound: number;
  /** Offset of the next snapshot chunk to send to the server. */
  snapshotOffset: number;
  /** @internal The transfer of a large snapshot, if one is in progress. */
  outgoing?: Outgoing | undefined;
  /** @internal The latest round in which the data in flight was still being transmitted, until that data may be repeated. */
  transmittingRound?: number | undefined;
  /** @internal The time of the latest heartbeat at which the server was presumably still receiving a long message. */
  receivingAt?: Microseconds;
  /** The priority that the server has reported, if it is not the default. */
  priority?: number | undefined;
  /** True if the server has reported that it is a witness. */
  isWitness?: boolean;

  // The remaining fields are used only for pipelining.
  /** The last index of each pipelined AppendEntries request that is still unacknowledged. */
  sentAhead: readonly number[];
  /** The last index that had been sent at the previous heartbeat, or 0 if no requests were pipelined at that time. */
  sentBefore: number;
  /** True after a pipelined request was lost. The leader then sends requests one at a time until a request succeeds. */
  isProbed: boolean;
}

/**
 * Creates the initial progress record: nextIndex optimistically assumes that the server is up to date, and matchIndex
 * is 0.
 */
export function newProgress(nextIndex: number, heardAt: Microseconds): Progress {
  return {
    nextIndex,
    matchIndex: 0,
    unanswered: 0,
    heardAt,
    answeredRound: 0,
    snapshotOffset: 0,
    sentAhead: [],
    sentBefore: 0,
    isProbed: false,
  };
}
