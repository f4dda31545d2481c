import type { TransactionId } from '../../../core/checkers/atomic-commit.ts';
import type { Request } from '../../../core/models/client.ts';
import type { Json, Operation } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Waiter } from './deadlines.ts';
import type { Vote } from './messages.ts';
import type { Asked, OpeningRecord } from './records.ts';
import type { Share } from './shares.ts';

/** The coordinator's timers. `Vote` covers execution and voting, and `Decision` covers the later phases. */
export type CoordinatorWait = 'Vote' | 'Decision';

/**
 * The coordinator moves through `executing`, `voting`, `pre-committing` (three-phase commit only) and `deciding`, which
 * lasts until all acknowledgements arrive. In `delegated`, a sole participant decides. In `recovering`, a restarted
 * coordinator is finding out the outcome.
 */
export type CoordinatorPhase = 'executing' | 'voting' | 'pre-committing' | 'delegated' | 'recovering' | 'deciding';

/** The coordinator's state for a transaction, kept until all participants have acknowledged the decision. */
export interface Transaction extends Asked, Waiter<CoordinatorWait> {
  readonly transaction: TransactionId;
  readonly participants: readonly NodeId[];
  /** The subtransaction of each participant. The list is empty after a coordinator crash. */
  readonly shares: readonly Share[];
  phase: CoordinatorPhase;
  /**
   * The participants that have not yet replied in this phase. A counter would not work, because replies can be
   * duplicated.
   */
  missing: NodeId[];
  /** Each participant's vote. Read-only participants are not sent the decision. */
  readonly votes: (Vote['vote'] | undefined)[];
  /** The incarnation in which each participant executed its work. */
  readonly incarnations: (number | undefined)[];
  /** The values read so far, keyed by account. */
  values: Record<string, Json>;
  /** The value returned to the client on commit, or null if the operation reads nothing. */
  value: Json;
  /** The client's operation, or null after a coordinator crash. */
  readonly operation: Operation | null;
}

export function newTransaction(
  transaction: TransactionId,
  { session, sequence, operation }: Asked & { readonly operation: Request['operation'] | null },
  shares: readonly Share[],
  participants: readonly NodeId[] = shares.map(({ participant }) => participant),
): Transaction {
  return {
    transaction,
    session,
    sequence,
    participants,
    shares,
    phase: 'executing',
    missing: [...participants],
    votes: [],
    incarnations: [],
    values: {},
    value: null,
    operation,
    waitsFor: null,
    dueUs: 0,
  };
}

/** Rebuilds an open transaction from the coordinator's log after a restart. */
export function recoveredTransaction(opening: OpeningRecord, phase: CoordinatorPhase): Transaction {
  const { transaction, session, sequence, participants, value } = opening;
  const fresh = newTransaction(transaction, { session, sequence, operation: null }, [], participants);
  fresh.phase = phase;
  fresh.value = value;
  return fresh;
}
