import type { TransactionId } from '../../../core/checkers/atomic-commit.ts';
import { takeOut } from './short-lists.ts';

/** Reads take shared locks, and writes take exclusive locks. */
export type LockMode = 'shared' | 'exclusive';

interface Claim {
  readonly transaction: TransactionId;
  readonly mode: LockMode;
}

interface LockQueue {
  readonly account: string;
  readonly holders: Claim[];
  /** Waiting requests are granted in FIFO order to prevent starvation. */
  readonly waiting: Claim[];
}

/** The lock holders and waiters for each account. Like all node state, the table is plain data. */
export type LockTable = Map<string, LockQueue>;

/** Requests a lock. Returns false if the request has been queued. */
export function acquire(table: LockTable, account: string, claim: Claim): boolean {
  const queue = table.get(account) ?? newQueue(table, account);
  if (queue.waiting.length > 0 || !isCompatible(queue, claim)) {
    queue.waiting.push(claim);
    return false;
  }
  queue.holders.push(claim);
  return true;
}

function newQueue(table: LockTable, account: string): LockQueue {
  const queue: LockQueue = { account, holders: [], waiting: [] };
  table.set(account, queue);
  return queue;
}

/**
 * Releases all of a transaction's locks and queued requests. Returns the transactions that acquired a lock as a result.
 */
export function release(table: LockTable, transaction: TransactionId): readonly TransactionId[] {
  const granted: TransactionId[] = [];
  for (const queue of table.values()) {
    // If the transaction was not in this queue, no waiting request can have become grantable.
    if (!leave(queue.holders, transaction) && !leave(queue.waiting, transaction)) continue;
    while (queue.waiting.length > 0 && isCompatible(queue, queue.waiting[0]!)) {
      const next = queue.waiting.shift()!;
      queue.holders.push(next);
      granted.push(next.transaction);
    }
    if (queue.holders.length === 0) table.delete(queue.account);
  }
  return granted;
}

function isCompatible({ holders }: LockQueue, { mode }: Claim): boolean {
  for (const holder of holders) if (holder.mode !== 'shared' || mode !== 'shared') return false;
  return true;
}

function leave(claims: Claim[], transaction: TransactionId): boolean {
  for (const claim of claims) if (claim.transaction === transaction) return takeOut(claims, claim);
  return false;
}
