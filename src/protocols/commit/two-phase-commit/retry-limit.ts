import type { TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { TwoPhaseOptions } from './options.ts';

/**
 * Implements `decisionRetries`, which corresponds to Greenplum's `dtx_phase2_retry_count`. The counts are volatile, so a
 * restarted coordinator takes up the decisions that it had abandoned.
 */
export class RetryLimit {
  private readonly limit: number;
  /** How often the acknowledgements of each open decision have been late. */
  private readonly timeouts = new Map<TransactionId, number>();

  private constructor(limit: number) {
    this.limit = limit;
  }

  /** Returns null if the coordinator retries without a limit. */
  static of(options: TwoPhaseOptions): RetryLimit | null {
    const limit = options.decisionRetries;
    return limit == null ? null : new RetryLimit(limit);
  }

  noteTimeout(transaction: TransactionId): void {
    this.timeouts.set(transaction, (this.timeouts.get(transaction) ?? 0) + 1);
  }

  /** Returns true once the last retry has timed out too. */
  isExceededBy(transaction: TransactionId): boolean {
    return (this.timeouts.get(transaction) ?? 0) > this.limit;
  }

  forget(transaction: TransactionId): void {
    this.timeouts.delete(transaction);
  }
}
