import type { TransactionId } from '../../../../core/checkers/atomic-commit.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { Accessed } from '../observations.ts';

/** The writes to one account on one node. */
interface Writes {
  readonly writers: Set<TransactionId>;
  /** The writers before the node's last crash, or null if the account is not being recovered. */
  redoable: ReadonlySet<TransactionId> | null;
}

/**
 * Recognises a redo, which repeats a write from before a crash (Bernstein, Hadzilacos & Goodman 1987, section 6.4).
 * The recovery of an account ends when a transaction reads it, because that reader would miss any later redo.
 */
export class Redos implements Listener, Hears<'transaction:accessed', Accessed> {
  /** The accounts that each node has accessed. */
  private readonly accounts: Map<string, Writes>[];

  constructor(world: World) {
    this.accounts = eachOf(world.servers, () => new Map());
  }

  isRedo(node: NodeId, { transaction, account, mode }: Accessed): boolean {
    return mode === 'write' && this.accounts[node]!.get(account)?.redoable?.has(transaction) === true;
  }

  onCrash(node: NodeId): void {
    for (const writes of this.accounts[node]?.values() ?? []) writes.redoable = new Set(writes.writers);
  }

  onTransactionAccessed(node: NodeId, { transaction, account, mode }: Accessed): void {
    const writes = this.accounts[node]!.getOrInsertComputed(
      account,
      (): Writes => ({ writers: new Set(), redoable: null }),
    );
    if (mode === 'write') writes.writers.add(transaction);
    else writes.redoable = null;
  }
}
