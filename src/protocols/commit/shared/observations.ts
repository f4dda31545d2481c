import type { TransactionId } from '../../../core/checkers/atomic-commit.ts';

/** A transaction read an account, or a participant applied a committed write to it. */
export interface Accessed {
  readonly transaction: TransactionId;
  readonly account: string;
  readonly mode: 'read' | 'write';
}

/**
 * Reported by a participant when a transaction acquires its first lock, releases its last lock or times out while in
 * doubt.
 */
export interface OfTransaction {
  readonly transaction: TransactionId;
}
