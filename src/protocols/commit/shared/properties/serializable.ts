import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import type { Decided, TransactionId } from '../../../../core/checkers/atomic-commit.ts';
import type { Moment, PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Accessed } from '../observations.ts';
import { DECIDED, Ledger } from './ledger.ts';
import { Redos } from './redos.ts';

/** A read of an account by a transaction. */
interface Read {
  readonly by: Conflicting;
  readonly when: Moment;
  /**
   * True if the participant crashed before voting. The read was then lost and cannot affect a committed transaction.
   */
  isLost: boolean;
}

/** An edge in the conflict graph, pointing to the later transaction. */
interface Conflict {
  readonly later: Conflicting;
  readonly account: string;
  /** The type of conflict. For example, `wr` means that the later transaction read what the earlier one wrote. */
  readonly kind: 'ww' | 'wr' | 'rw';
  /** The read involved in the conflict, or null for a write-write conflict. */
  readonly read: Read | null;
  /** The accesses by the earlier and the later transaction. */
  readonly when: readonly [Moment, Moment];
}

/** A transaction and its outgoing edges, in order of discovery. There can be several edges to the same transaction. */
interface Conflicting {
  readonly transaction: TransactionId;
  readonly conflicts: Conflict[];
}

interface AccountHistory {
  lastWriter: Conflicting | null;
  lastWrite: Moment | null;
  /** The reads since the last write. */
  readers: Read[];
  /** The latest redo, if it has left the account with an earlier value than that of `lastWriter`. */
  staleRedo: { readonly by: Conflicting; readonly when: Moment } | null;
}

/**
 * Builds the conflict graph. It has an edge between two transactions that access the same account if at least one of
 * them writes it. An execution is conflict-serializable if and only if the committed transactions form no cycle.
 */
class Serializable implements Listener, Hears<'transaction:accessed', Accessed>, Hears<'transaction:decided', Decided> {
  private readonly context: PropertyContext;
  private readonly ledger: Ledger;
  private readonly redos: Redos;
  private readonly accounts = new Map<string, AccountHistory>();
  private readonly transactions = new Map<TransactionId, Conflicting>();
  /** The reads on each node since it last started. */
  private readonly reads: Read[][];

  constructor(context: PropertyContext) {
    this.context = context;
    this.ledger = context.shared('commit ledger', (world) => new Ledger(world));
    this.redos = context.shared('commit redos', (world) => new Redos(world));
    this.reads = eachOf(context.world.servers, () => []);
  }

  onCrash(node: NodeId): void {
    for (const read of this.reads[node] ?? []) {
      read.isLost = !this.ledger.hasAgreed(node, read.by.transaction);
    }
    if (this.reads[node] !== undefined) this.reads[node] = [];
  }

  onTransactionAccessed(node: NodeId, accessed: Accessed): void {
    const { transaction, account, mode } = accessed;
    const later = this.conflictingOf(transaction);
    const history = this.historyOf(account);
    const when = { node, atUs: this.context.world.now() };
    if (mode === 'read') this.read(when, later, account, history);
    else if (this.redos.isRedo(node, accessed))
      history.staleRedo = later === history.lastWriter ? null : { by: later, when };
    else this.write(when, later, account, history);
  }

  private read(when: Moment, by: Conflicting, account: string, history: AccountHistory): void {
    // Recovery passes through earlier values, so a redo counts as a write only if its stale value is read.
    if (history.staleRedo !== null) this.write(history.staleRedo.when, history.staleRedo.by, account, history);
    const { lastWriter, lastWrite, readers } = history;
    const read = { by, when, isLost: false };
    this.reads[when.node]!.push(read);
    readers.push(read);
    if (lastWriter === null || lastWriter === by) return;
    this.context.compared?.();
    lastWriter.conflicts.push({ later: by, account, kind: 'wr', read, when: [lastWrite!, when] });
  }

  private write(when: Moment, later: Conflicting, account: string, history: AccountHistory): void {
    const { lastWriter, lastWrite, readers } = history;
    if (lastWriter !== null || readers.some(({ by }) => by !== later)) this.context.compared?.();
    if (lastWriter !== null && lastWriter !== later) {
      lastWriter.conflicts.push({ later, account, kind: 'ww', read: null, when: [lastWrite!, when] });
    }
    for (const read of readers) {
      if (read.by === later || read.isLost) continue;
      read.by.conflicts.push({ later, account, kind: 'rw', read, when: [read.when, when] });
    }
    history.lastWriter = later;
    history.lastWrite = when;
    history.readers = [];
    history.staleRedo = null;
    this.findCycle(when.node, later);
  }

  onTransactionDecided(node: NodeId, { transaction, outcome }: Decided): void {
    const decided = this.transactions.get(transaction);
    if (outcome === 'commit' && decided !== undefined) this.findCycle(node, decided);
  }

  private conflictingOf(transaction: TransactionId): Conflicting {
    const known = this.transactions.get(transaction);
    if (known !== undefined) return known;
    const created = { transaction, conflicts: [] };
    this.transactions.set(transaction, created);
    return created;
  }

  private historyOf(account: string): AccountHistory {
    const known = this.accounts.get(account);
    if (known !== undefined) return known;
    const created = { lastWriter: null, lastWrite: null, readers: [], staleRedo: null };
    this.accounts.set(account, created);
    return created;
  }

  /**
   * Searches the conflict graph for a cycle through `start`. A new cycle can appear only when one of its transactions
   * commits or writes, so it is enough to search from that transaction.
   */
  private findCycle(node: NodeId, start: Conflicting): void {
    if (start.conflicts.length === 0) return;
    const cameFrom = new Map<Conflicting, Conflicting>();
    const queue = [start];
    for (let index = 0; index < queue.length; index += 1) {
      const current = queue[index]!;
      for (const { later, read } of current.conflicts) {
        if (read?.isLost === true) continue;
        if (later === start) {
          this.reportCycle(node, this.cycle(cameFrom, start, current));
          return;
        }
        if (cameFrom.has(later) || !this.ledger.isCommitted(later.transaction)) continue;
        cameFrom.set(later, current);
        queue.push(later);
      }
    }
  }

  /** Returns the transactions in the cycle, beginning and ending with `start`. */
  private cycle(
    cameFrom: ReadonlyMap<Conflicting, Conflicting>,
    start: Conflicting,
    last: Conflicting,
  ): readonly Conflicting[] {
    const path = [start];
    for (let each = last; each !== start; each = cameFrom.get(each)!) path.splice(1, 0, each);
    return [...path, start];
  }

  private reportCycle(node: NodeId, cycle: readonly Conflicting[]): void {
    const conflicts = cycle.slice(1).map((later, index) => {
      return cycle[index]!.conflicts.find((each) => each.later === later && each.read?.isLost !== true)!;
    });
    const steps = conflicts.map((conflict, index) => describeConflict(cycle[index]!, conflict));
    const { world } = this.context;
    this.context.violate(
      [node],
      `these conflicts form a cycle, so no serial order exists: ${steps.join('; ')}.`,
      world.now(),
      () => conflicts.flatMap(({ when }) => when),
    );
  }
}

function describeConflict({ transaction }: Conflicting, conflict: Conflict): string {
  const { account, kind } = conflict;
  const earlier = transactionName(transaction);
  const later = transactionName(conflict.later.transaction);
  if (kind === 'wr') return `${later} read account ${account} after ${earlier} wrote it`;
  if (kind === 'ww') return `${later} overwrote account ${account} after ${earlier}`;
  return `${earlier} read account ${account} before ${later} wrote it`;
}

export const serializable: PropertyDefinition = {
  name: 'serializable',
  about: 'The committed transactions are equivalent to some serial order: their conflict graph has no cycle.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 2.3, the Serializability Theorem',
  subject: DECIDED,
  whyUnfailable: 'no two transactions conflicted',
  create: (context) => new Serializable(context),
};
