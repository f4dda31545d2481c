import type { Outcome, TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';

/**
 * Asks a participant to execute its subtransaction: lock the accounts, perform the reads and buffer the changes until
 * commit.
 */
export interface Execute {
  readonly type: 'Execute';
  readonly transaction: TransactionId;
  /**
   * The incarnation number that the coordinator expects the receiver to have. A receiver with a later incarnation
   * rejects the subtransaction, because it may already have handled the subtransaction before it crashed.
   */
  readonly incarnation: number;
  readonly session: number;
  readonly sequence: number;
  readonly reads: readonly string[];
  readonly changes: Readonly<Record<string, Json>>;
  readonly participants: readonly NodeId[];
  /** True if this participant executes last and may vote immediately (Gray & Lamport 2006, section 3.1). */
  readonly initiates: boolean;
}

export interface Executed {
  readonly type: 'Executed';
  readonly transaction: TransactionId;
  /** False if a lock request timed out or the incarnation did not match. The participant will then never vote yes. */
  readonly done: boolean;
  /** The sender's incarnation number. A crash of the sender discards its locks and the values that it has read. */
  readonly incarnation: number;
  /** The values that the participant read, keyed by account. */
  readonly values: Readonly<Record<string, Json>>;
}

export interface Prepare {
  readonly type: 'Prepare';
  readonly transaction: TransactionId;
  /**
   * The incarnation of the participant that executed the subtransaction. A participant that has restarted since then
   * has lost the subtransaction and must vote no.
   */
  readonly incarnation: number;
  /** True if the receiver is the only participant, in which case its vote decides the outcome. */
  readonly onePhase: boolean;
}

export interface Vote {
  readonly type: 'Vote';
  readonly transaction: TransactionId;
  readonly vote: 'yes' | 'no' | 'read-only';
  /**
   * The values that the participant read, if this vote replaces the `Executed` message. Otherwise, this object is
   * empty.
   */
  readonly values: Readonly<Record<string, Json>>;
}

/**
 * In three-phase commit, announces that every participant voted yes. After receiving this message, a participant does
 * not abort without consulting the others.
 */
export interface PreCommit {
  readonly type: 'PreCommit';
  readonly transaction: TransactionId;
}

export interface PreCommitAck {
  readonly type: 'PreCommitAck';
  readonly transaction: TransactionId;
}

/**
 * Sent by the leader of the termination protocol before it aborts. The receiver ignores any delayed PreCommit from the
 * crashed coordinator.
 */
export interface PreAbort {
  readonly type: 'PreAbort';
  readonly transaction: TransactionId;
}

export interface PreAbortAck {
  readonly type: 'PreAbortAck';
  readonly transaction: TransactionId;
}

export interface Decision {
  readonly type: 'Decision';
  readonly transaction: TransactionId;
  readonly outcome: Outcome;
}

export interface DecisionAck {
  readonly type: 'DecisionAck';
  readonly transaction: TransactionId;
}

/**
 * Asks for the outcome of a transaction. In three-phase commit, a site that does not know the outcome replies with its
 * state.
 */
export interface DecisionRequest {
  readonly type: 'DecisionRequest';
  readonly transaction: TransactionId;
}

/**
 * Three-phase commit: the state of a site that does not know the outcome. `coordinating` means that the sender is the
 * coordinator and will decide. `recovered` means that the sender has restarted since it voted and may have missed
 * messages.
 */
export interface State {
  readonly type: 'State';
  readonly transaction: TransactionId;
  readonly state: 'uncertain' | 'pre-committed' | 'coordinating';
  readonly recovered: boolean;
}

/** Messages exchanged in two-phase commit. */
export type TwoPhaseMessage = Execute | Executed | Prepare | Vote | Decision | DecisionAck | DecisionRequest;

/** Messages exchanged in three-phase commit. */
export type ThreePhaseMessage = TwoPhaseMessage | PreCommit | PreCommitAck | PreAbort | PreAbortAck | State;

/** Any message of either commit protocol. */
export type CommitMessage = ThreePhaseMessage;
