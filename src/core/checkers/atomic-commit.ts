// The vocabulary that all protocols for atomic commit share with the checkers and the metrics.

/**
 * A transaction ID of the form `session.sequence.incarnation`, where the last part is the coordinator's incarnation.
 */
export type TransactionId = string;

/** Once made, a decision never changes. */
export type Outcome = 'commit' | 'abort';

/** A coordinator started a transaction for a client command. */
export interface Begun {
  readonly transaction: TransactionId;
  readonly session: number;
  readonly sequence: number;
}

/** A coordinator or participant reached a decision. */
export interface Decided {
  readonly transaction: TransactionId;
  readonly outcome: Outcome;
  /** Set if the data model does not allow the transaction, as when an account would be overdrawn. */
  readonly refused?: true;
}

/** The name of the liveness property that no participant stays in doubt. */
export const TERMINATION = 'ac5-termination';
