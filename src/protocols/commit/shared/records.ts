import type { Outcome, TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';

/** The values of the written accounts after a transaction. They are applied at commit and reapplied during recovery. */
export type AfterImages = Readonly<Record<string, Json>>;

/** Identifies the client request behind a transaction, so that a retry is not executed again. */
export interface Asked {
  readonly session: number;
  readonly sequence: number;
}

/** A record in a participant's log (Bernstein, Hadzilacos & Goodman 1987, section 7.4). */
export type ParticipantRecord =
  | (Asked & {
      /**
       * `prepared` means that the participant is guaranteed to be able to commit and can no longer abort unilaterally.
       * `committed-alone` means that it was the only participant and committed in one phase.
       */
      readonly record: 'prepared' | 'committed-alone';
      readonly transaction: TransactionId;
      readonly coordinator: NodeId;
      readonly participants: readonly NodeId[];
      readonly writes: AfterImages;
    })
  | { readonly record: 'pre-commit'; readonly transaction: TransactionId }
  | DecisionRecord;

export interface DecisionRecord {
  readonly record: Outcome;
  readonly transaction: TransactionId;
}

/** A coordinator log record with the information needed to recover a transaction. */
export interface OpeningRecord extends Asked {
  /**
   * `start` is logged before the Prepare messages of three-phase commit, and `delegated` before a one-phase Prepare.
   */
  readonly record: 'start' | 'delegated' | 'commit' | 'abort';
  readonly transaction: TransactionId;
  /** The participants that must learn the decision. */
  readonly participants: readonly NodeId[];
  /** The value returned to the client if the transaction commits. */
  readonly value: Json;
}

/** A record in a coordinator's log. `end` means that all participants have acknowledged the decision. */
export type CoordinatorRecord = OpeningRecord | { readonly record: 'end'; readonly transaction: TransactionId };
