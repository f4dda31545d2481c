import type { Listener } from '../sim/listening/listener.ts';

// The parts of a protocol's definition that only the metrics read.

/** Counts, at the end of a run, the acknowledged commands that can no longer be read. */
export interface Losses extends Listener {
  countLost(commands: readonly { readonly process: number; readonly sequence: number }[]): number;
}

/** Describes a protocol's leader election, for the election metrics. */
export interface ElectionsDefinition {
  /** The role of a node that has started an election. */
  readonly candidate: string;
  /** The message type by which a leader announces itself, and the field that holds its term. */
  readonly announcement: { readonly type: string; readonly term: string };
  /** The message type by which a leader asks a node to start an election. Such an election is not spurious. */
  readonly handover?: string;
}

/** Describes a protocol's ballots, for the ballot metrics. */
export interface BallotsDefinition {
  /** The role that a node enters when it starts a ballot. */
  readonly role: string;
  /** The message types that are used to reach a decision, excluding those that only announce it. */
  readonly messages: readonly string[];
}

/** Describes a commit protocol's messages, for the transaction metrics. */
export interface TransactionsDefinition {
  /**
   * The message types that are used to reach and announce the decision, excluding those for executing the transaction.
   */
  readonly messages: readonly string[];
  /** The message types that only allow a coordinator to forget a transaction. */
  readonly acknowledgements: readonly string[];
}
