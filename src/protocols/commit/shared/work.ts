import type { TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Waiter } from './deadlines.ts';
import type { Execute } from './messages.ts';
import type { Asked, ParticipantRecord } from './records.ts';

/** The participant's timers, each with its own timeout handler. */
export type Wait = 'Lock' | 'Prepare' | 'Decision';

/** A participant's state for an undecided transaction. */
export interface Work extends Asked, Waiter<Wait> {
  readonly transaction: TransactionId;
  readonly coordinator: NodeId;
  readonly participants: readonly NodeId[];
  readonly reads: readonly string[];
  readonly changes: Readonly<Record<string, Json>>;
  readonly initiates: boolean;
  /** The accounts to lock. All transactions lock in the same order, which prevents deadlocks within a participant. */
  readonly accounts: readonly string[];
  /**
   * The phase is `waiting` until the transaction has its locks, and then `executed`. The transaction is in doubt in the
   * phases `prepared` and `pre-committed`. Only three-phase commit uses `pre-committed`.
   */
  phase: 'waiting' | 'executed' | 'prepared' | 'pre-committed';
  /** The number of entries in `accounts` that are locked so far. */
  locked: number;
  /** The values read, keyed by account. */
  readonly values: Record<string, Json>;
  readonly writes: Record<string, Json>;
  /** True if the participant has restarted since it voted. */
  readonly recovered: boolean;
  /** True once the participant has asked for the outcome. */
  asked: boolean;
  /** In three-phase commit, true if the coordinator has crashed and the surviving participants are about to abort. */
  preAborted: boolean;
}

/** Creates the participant's state from an Execute message. */
export function workOf(coordinator: NodeId, order: Execute): Work {
  const { transaction, session, sequence, participants, reads, changes, initiates } = order;
  return {
    transaction,
    session,
    sequence,
    coordinator,
    participants,
    reads,
    changes,
    initiates,
    accounts: accountsOf(reads, changes),
    phase: 'waiting',
    locked: 0,
    values: {},
    writes: {},
    recovered: false,
    asked: false,
    preAborted: false,
    waitsFor: null,
    dueUs: 0,
  };
}

/** Rebuilds the participant's state from its log after a restart. */
export function recoveredWork(prepared: Extract<ParticipantRecord, { record: 'prepared' | 'committed-alone' }>): Work {
  const { transaction, session, sequence, coordinator, participants, writes } = prepared;
  return {
    transaction,
    session,
    sequence,
    coordinator,
    participants,
    reads: [],
    changes: {},
    initiates: false,
    accounts: accountsOf([], writes),
    phase: 'prepared',
    locked: 0,
    values: {},
    writes,
    recovered: true,
    asked: false,
    preAborted: false,
    waitsFor: null,
    dueUs: 0,
  };
}

/** Returns the accounts that are read or changed, sorted by name and without duplicates. */
function accountsOf(reads: readonly string[], changes: Readonly<Record<string, Json>>): readonly string[] {
  const accounts = Object.keys(changes);
  for (const account of reads) if (!accounts.includes(account)) accounts.push(account);
  return accounts.length > 1 ? accounts.sort() : accounts;
}

/** Returns true if the participant has voted yes and can no longer decide unilaterally. */
export function isInDoubt({ phase }: Work): boolean {
  return phase === 'prepared' || phase === 'pre-committed';
}
