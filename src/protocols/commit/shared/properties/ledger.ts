import type { Decided, Outcome, TransactionId } from '../../../../core/checkers/atomic-commit.ts';
import type { Subject } from '../../../../core/checkers/property.ts';
import type { Log } from '../../../../core/sim/disk/disk-types.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { CommitMessage, Decision, Vote } from '../messages.ts';
import type { OfTransaction } from '../observations.ts';

/**
 * A node's decision on a transaction, once the decision is durable or the node has acted on it. Other nodes can rely on
 * such a decision.
 */
export interface FirmDecision {
  readonly node: NodeId;
  readonly entry: LedgerEntry;
  readonly outcome: Outcome;
  readonly atUs: Microseconds;
  /**
   * The time at which the node made the decision, which can be before the decision became durable or was sent to
   * another node.
   */
  readonly madeUs: Microseconds;
}

/** The participants, votes and decisions of one transaction. */
export interface LedgerEntry {
  readonly transaction: TransactionId;
  /** The nodes that were asked to participate, without duplicates. */
  readonly participants: NodeId[];
  /** Each node's vote. If a node voted more than once, the array holds its first vote that was not a yes. */
  readonly votes: (Vote['vote'] | undefined)[];
  /** The time at which each node sent that vote. */
  readonly votedUs: Microseconds[];
  /** The decisions in order. A node appears twice if it reversed its decision. */
  readonly decisions: FirmDecision[];
  /** True once any node has persisted or announced a decision to commit. */
  isCommitted: boolean;
}

/** Receives decisions in the order in which they become firm. */
interface DecisionListener {
  catchUp(): void;
}

/** A decision that becomes firm, at the latest, when the node's log is durable up to `index`. */
interface PendingDecision {
  readonly transaction: TransactionId;
  readonly outcome: Outcome;
  index: number;
  readonly madeUs: Microseconds;
}

/**
 * Records the participants, votes and decisions of every transaction. A decision is called firm once its log record is
 * durable or the node has acted on it. A node acts by communicating the decision, or by releasing the locks that its
 * yes vote promised to hold.
 */
export class Ledger
  implements Listener, Hears<'transaction:decided', Decided>, Hears<'transaction:unlocked', OfTransaction>
{
  readonly decisions: FirmDecision[] = [];
  private readonly world: World;
  private readonly entries = new Map<TransactionId, LedgerEntry>();
  /** Each node's decisions that are not firm yet. */
  private readonly pending: PendingDecision[][];
  /** The index of the last record that each node has forced to its log since it started. */
  private readonly lastForced: number[] = [];
  /** Cached log handles, indexed by node. */
  private readonly logs: Log<unknown>[] = [];
  private readonly listeners: DecisionListener[] = [];
  /** The number of decisions that the listeners have been notified of. */
  private notified = 0;

  constructor(world: World) {
    this.world = world;
    this.pending = eachOf(world.servers, () => []);
  }

  /** Subscribes a listener to decisions at the moment when they become firm. */
  subscribe(listener: DecisionListener): void {
    this.listeners.push(listener);
  }

  /** Returns true if any participant voted no. */
  isRefused(transaction: TransactionId): boolean {
    return this.entries.get(transaction)?.votes.includes('no') ?? false;
  }

  /**
   * Returns true if the participant voted yes or read-only. A participant that commits without voting also counts as
   * having agreed.
   */
  hasAgreed(node: NodeId, transaction: TransactionId): boolean {
    const entry = this.entries.get(transaction);
    return entry !== undefined && this.agrees(node, entry);
  }

  /** Like `hasAgreed`, for callers that already have the ledger entry. */
  agrees(node: NodeId, entry: LedgerEntry): boolean {
    const vote = entry.votes[node];
    return vote === undefined ? this.hasDecided(node, entry, 'commit') : vote !== 'no';
  }

  private hasDecided(node: NodeId, { decisions }: LedgerEntry, outcome: Outcome): boolean {
    for (const known of decisions) if (known.node === node && known.outcome === outcome) return true;
    return false;
  }

  /** Returns true if any node has persisted or announced a decision to commit. */
  isCommitted(transaction: TransactionId): boolean {
    return this.entries.get(transaction)?.isCommitted ?? false;
  }

  onSend(from: NodeId, to: NodeId, message: Message): void {
    const sent = message as CommitMessage;
    switch (sent.type) {
      case 'Execute': {
        const { participants } = this.entryOf(sent.transaction);
        if (!participants.includes(to)) participants.push(to);
        break;
      }
      case 'Vote':
        this.vote(from, sent.transaction, sent.vote);
        break;
      case 'Executed':
        // Refusing to execute counts as a no vote.
        if (!sent.done) this.vote(from, sent.transaction, 'no');
        break;
      case 'Decision':
        if (!this.isTooLate(from, to, sent)) this.confirm(from, sent.transaction, sent.outcome);
    }
    this.notify();
  }

  /**
   * Returns true if the sender, the receiver and every participant that voted yes already have the other outcome. The
   * sender may then forget the transaction, and answer a late inquiry by presumption (R*, section 3). That answer is no
   * decision, because nobody waits for it. A node that acts on it still reverses its own decision.
   */
  private isTooLate(from: NodeId, to: NodeId, { transaction, outcome }: Decision): boolean {
    const entry = this.entryOf(transaction);
    const hasOther = (node: NodeId) => this.hasDecided(node, entry, outcome === 'commit' ? 'abort' : 'commit');
    return (
      hasOther(from) && hasOther(to) && entry.votes.every((vote, node) => vote !== 'yes' || hasOther(node as NodeId))
    );
  }

  /**
   * Only a yes vote can be overwritten, and a no vote is final. A no vote that follows a read-only vote means only that
   * the participant forgot its first vote in a crash.
   */
  protected vote(node: NodeId, transaction: TransactionId, vote: Vote['vote']): void {
    const { votes, votedUs } = this.entryOf(transaction);
    if (vote === 'no') this.confirmAbort(node, transaction);
    if ((votes[node] ?? 'yes') !== 'yes') return;
    votes[node] = vote;
    votedUs[node] = this.world.now();
  }

  /** A no vote announces the node's earlier decision to abort, so other nodes can now rely on that decision. */
  private confirmAbort(node: NodeId, transaction: TransactionId): void {
    for (const made of this.pending[node]!) {
      if (made.transaction === transaction && made.outcome === 'abort')
        this.confirm(node, transaction, 'abort', made.madeUs);
    }
  }

  /** The listeners also receive this observation directly, so they are not notified here. */
  onTransactionDecided(node: NodeId, { transaction, outcome }: Decided): void {
    const { length, survivingLength } = this.logOf(node);
    if (survivingLength >= length) this.confirm(node, transaction, outcome);
    else this.pending[node]!.push({ transaction, outcome, index: length, madeUs: this.world.now() });
  }

  onAppend(node: NodeId, log: string, index: number, _record: unknown, forced = true): void {
    if (forced && log === 'log') this.lastForced[node] = index;
  }

  /**
   * An unforced decision record becomes durable only with a later write, which may never come. A participant that
   * releases its locks does not wait for that record, so neither does the ledger. It still waits for forced records,
   * because they hold back the node's messages, and a crash before then leaves no trace of the decision.
   */
  onTransactionUnlocked(node: NodeId, { transaction }: OfTransaction): void {
    const made = this.pending[node]?.find((decision) => decision.transaction === transaction);
    if (made === undefined || this.entryOf(transaction).votes[node] !== 'yes') return;
    made.index = this.lastForced[node] ?? 0;
    this.settle(node);
    this.notify();
  }

  onDurable(node: NodeId): void {
    this.settle(node);
    this.notify();
  }

  private settle(node: NodeId): void {
    const pending = this.pending[node];
    if (pending === undefined || pending.length === 0) return;
    const { survivingLength } = this.logOf(node);
    this.pending[node] = pending.filter(({ index }) => index > survivingLength);
    for (const { transaction, outcome, index, madeUs } of pending) {
      if (index <= survivingLength) this.confirm(node, transaction, outcome, madeUs);
    }
  }

  /** A decision that was not firm at the time of the crash does not count. */
  onCrash(node: NodeId): void {
    this.settle(node);
    this.lastForced[node] = 0;
    if (this.pending[node] !== undefined) this.pending[node] = [];
    this.notify();
  }

  protected notify(): void {
    if (this.notified === this.decisions.length) return;
    this.notified = this.decisions.length;
    for (const listener of this.listeners) listener.catchUp();
  }

  protected confirm(node: NodeId, transaction: TransactionId, outcome: Outcome, madeUs = this.world.now()): void {
    const entry = this.entryOf(transaction);
    if (this.hasDecided(node, entry, outcome)) return;
    if (outcome === 'commit') entry.isCommitted = true;
    const decision = { node, entry, outcome, atUs: this.world.now(), madeUs };
    entry.decisions.push(decision);
    this.decisions.push(decision);
  }

  protected entryOf(transaction: TransactionId): LedgerEntry {
    const known = this.entries.get(transaction);
    if (known !== undefined) return known;
    const entry: LedgerEntry = {
      transaction,
      participants: [],
      votes: [],
      votedUs: [],
      decisions: [],
      isCommitted: false,
    };
    this.entries.set(transaction, entry);
    return entry;
  }

  private logOf(node: NodeId): Log<unknown> {
    this.logs[node] ??= this.world.diskOf(node).log('log');
    return this.logs[node];
  }
}

/** @internal The evidence for a property about the outcome of transactions. */
export const DECIDED: Subject = { callback: 'onTransactionDecided', whyIdle: 'no transaction was decided' };
