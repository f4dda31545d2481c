import type { Hears, Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { TransactionsDefinition } from '../measured-protocol.ts';
import {
  defineMetrics,
  ifAny,
  type MeasuredProtocol,
  type MeasuredRun,
  type Meter,
  type MetricsContext,
} from '../metric.ts';

const appliesTo = ({ transactions }: MeasuredProtocol) => transactions !== undefined;

/** The phases, locks and cost of distributed transactions. */
export const transactions = defineMetrics(
  {
    'transaction-time': {
      unit: 'ms',
      about: "Per committed transaction: time from the client's call until the last participant commits.",
      words: ['transaction', 'transactions'],
      isDetail: true,
      appliesTo,
    },
    'transaction-time.request': {
      unit: 'ms',
      about: 'The portion of the transaction time before the coordinator starts the transaction.',
      appliesTo,
      isDetail: true,
    },
    'transaction-time.execute': {
      unit: 'ms',
      about: 'The portion of the transaction time in which participants take locks and do their work.',
      appliesTo,
      isDetail: true,
    },
    'transaction-time.decide': {
      unit: 'ms',
      about: 'The portion of the transaction time from the start of the commit protocol to the decision.',
      appliesTo,
      isDetail: true,
    },
    'transaction-time.commit': {
      unit: 'ms',
      about: 'The portion of the transaction time from the decision until the last participant commits.',
      words: ['commit'],
      appliesTo,
      isDetail: true,
    },
    'lock-hold-time': {
      unit: 'ms',
      about: 'Per participant and transaction: time from acquiring the first lock until the locks are released.',
      words: ['lock', 'locks'],
      appliesTo,
      isDetail: true,
    },
    'messages-per-transaction': {
      unit: 'count',
      about:
        'The average number of commit-protocol messages for a committed transaction in a run, excluding acknowledgements.',
      appliesTo,
      isDetail: true,
    },
    'acknowledgements-per-transaction': {
      unit: 'count',
      about: 'The average number of messages that acknowledge the decision of a committed transaction in a run.',
      appliesTo,
      isDetail: true,
    },
    'forced-writes-to-decide': {
      unit: 'count',
      about:
        'The average number of forced log writes for a committed transaction in a run, up to and including the write of the decision.',
      appliesTo,
      isDetail: true,
    },
    'forced-writes-per-transaction': {
      unit: 'count',
      about: 'The average number of forced log writes for a committed transaction in a run.',
      appliesTo,
      isDetail: true,
    },
  },
  (context) => {
    const meter = transactionMeterOf(context);
    return { samples: () => meter.samples() };
  },
);

export function transactionMeterOf(context: MetricsContext): TransactionMeter {
  return context.shared(
    'transaction meter',
    (world) => new TransactionMeter(world, context.protocol.transactions ?? {}),
  );
}

interface OfTransaction {
  readonly transaction: string;
}

/** A committed transaction that every participant has finished. */
export interface MeasuredTransaction {
  readonly invokedUs: Microseconds;
  /** The time at which the coordinator started the transaction. */
  readonly begunUs: Microseconds;
  /** The time at which the participants had finished their work and the commit protocol started. */
  readonly committingUs: Microseconds;
  /** The time at which the coordinator decided the outcome. */
  readonly decidedUs: Microseconds;
  /** When the last participant committed. */
  readonly finishedUs: Microseconds;
  readonly messages: number;
  readonly acknowledgements: number;
  readonly forcedWrites: number;
  /** The number of forced log writes up to and including the decision record. */
  readonly forcedToDecide: number;
}

type Progress = { -readonly [K in keyof MeasuredTransaction]: MeasuredTransaction[K] | null } & {
  coordinator: NodeId;
  /** Participants that are prepared and have not finished. */
  open: NodeId[];
};

/** A start time for each transaction. */
type Since = Map<string, Microseconds>;

/** Tracks each transaction from the client's call to the last participant's commit, and counts its cost. */
export class TransactionMeter
  implements
    Listener,
    Meter,
    Hears<
      | 'transaction:begun'
      | 'transaction:committing'
      | 'transaction:doubted'
      | 'transaction:locked'
      | 'transaction:unlocked',
      OfTransaction
    >,
    Hears<'transaction:decided', OfTransaction & { readonly outcome: string }>
{
  private readonly world: World;
  /** The counter that each message type contributes to. */
  private readonly counts: ReadonlyMap<string, 'messages' | 'acknowledgements'>;
  /** Invocation times, by process and sequence number. */
  private readonly invoked = new Map<number, Microseconds[]>();
  private readonly transactions = new Map<string, Progress>();
  /** For each node, the transactions whose decision it has asked for. */
  private readonly doubted: Set<string>[];
  private readonly locked: Since[];
  private readonly heldUs: number[] = [];

  constructor(world: World, { messages = [], acknowledgements = [] }: Partial<TransactionsDefinition>) {
    this.world = world;
    this.counts = new Map([
      ...messages.map((type) => [type, 'messages'] as const),
      ...acknowledgements.map((type) => [type, 'acknowledgements'] as const),
    ]);
    this.doubted = world.servers.map(() => new Set());
    this.locked = world.servers.map(() => new Map());
  }

  onInvoke(_client: NodeId, { process, sequence }: Observations['invoke']): void {
    const invoked = this.invoked.get(process) ?? [];
    if (invoked.length === 0) this.invoked.set(process, invoked);
    invoked[sequence] = this.world.now();
  }

  onTransactionBegun(
    coordinator: NodeId,
    { transaction, session, sequence }: OfTransaction & { readonly session?: number; readonly sequence?: number },
  ): void {
    this.transactions.set(transaction, {
      coordinator,
      open: [],
      invokedUs: this.invoked.get(session ?? -1)?.[sequence ?? -1] ?? null,
      begunUs: this.world.now(),
      committingUs: null,
      decidedUs: null,
      finishedUs: null,
      messages: 0,
      acknowledgements: 0,
      forcedWrites: 0,
      forcedToDecide: null,
    });
  }

  onTransactionCommitting(_node: NodeId, { transaction }: OfTransaction): void {
    const progress = this.transactions.get(transaction);
    if (progress !== undefined) progress.committingUs ??= this.world.now();
  }

  onSend(_from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    const count = this.counts.get(type);
    if (count === undefined) return;
    const progress = this.transactions.get((message as Message & OfTransaction).transaction);
    if (progress === undefined) return;
    if (count === 'messages') progress.messages! += 1;
    else progress.acknowledgements! += 1;
  }

  onAppend(node: NodeId, _name: string, _index: number, entry: unknown, forced?: boolean): void {
    const { transaction, record } = entry as OfTransaction & { readonly record: string };
    const progress = this.transactions.get(transaction);
    if (progress === undefined) return;
    if (forced === true) progress.forcedWrites! += 1;
    const opens = record === 'prepared' || record === 'committed-alone';
    if (opens && !progress.open.includes(node)) progress.open.push(node);
  }

  onTransactionDecided(node: NodeId, { transaction, outcome }: OfTransaction & { readonly outcome: string }): void {
    this.doubted[node]!.delete(transaction);
    const progress = this.transactions.get(transaction);
    if (progress === undefined) return;
    if (outcome !== 'commit') {
      this.transactions.delete(transaction);
    } else if (node === progress.coordinator) {
      progress.decidedUs ??= this.world.now();
      progress.forcedToDecide ??= progress.forcedWrites;
    } else {
      progress.open = progress.open.filter((other) => other !== node);
    }
    // If all participants are read-only, or a sole participant made the decision, no participant waits for the
    // coordinator.
    if (progress.decidedUs !== null && progress.open.length === 0) progress.finishedUs ??= this.world.now();
  }

  onTransactionDoubted(node: NodeId, { transaction }: OfTransaction): void {
    this.doubted[node]!.add(transaction);
  }

  onTransactionLocked(node: NodeId, { transaction }: OfTransaction): void {
    this.locked[node]!.set(transaction, this.world.now());
  }

  onTransactionUnlocked(node: NodeId, { transaction }: OfTransaction): void {
    const fromUs = this.locked[node]!.get(transaction);
    if (fromUs === undefined) return;
    this.locked[node]!.delete(transaction);
    this.heldUs.push(this.world.now() - fromUs);
  }

  /** A crash releases all of the node's locks. An in-doubt participant reacquires its locks when it restarts. */
  onCrash(node: NodeId): void {
    this.locked[node]?.clear();
  }

  /** A restarted node reports the in-doubt transactions in its log again. A vote that was not yet durable is lost. */
  onRestart(node: NodeId): void {
    this.doubted[node]?.clear();
  }

  samples() {
    const finished = this.finished();
    const each = (quantity: (transaction: MeasuredTransaction) => number) => finished.map(quantity);
    const mean = (quantity: (transaction: MeasuredTransaction) => number) =>
      ifAny(finished.length === 0 ? null : finished.reduce((sum, one) => sum + quantity(one), 0) / finished.length);
    return {
      'transaction-time': each(({ invokedUs, finishedUs }) => finishedUs - invokedUs),
      'transaction-time.request': each(({ invokedUs, begunUs }) => begunUs - invokedUs),
      'transaction-time.execute': each(({ begunUs, committingUs }) => committingUs - begunUs),
      'transaction-time.decide': each(({ committingUs, decidedUs }) => decidedUs - committingUs),
      'transaction-time.commit': each(({ decidedUs, finishedUs }) => finishedUs - decidedUs),
      'lock-hold-time': this.lockTimes(),
      'messages-per-transaction': mean(({ messages }) => messages),
      'acknowledgements-per-transaction': mean(({ acknowledgements }) => acknowledgements),
      'forced-writes-to-decide': mean(({ forcedToDecide }) => forcedToDecide),
      'forced-writes-per-transaction': mean(({ forcedWrites }) => forcedWrites),
    };
  }

  /** @internal The ages of the locks that running participants still hold, and that `lockTimes` excludes. */
  openLocks({ timeline, endUs }: MeasuredRun): readonly number[] {
    const { stopped } = timeline.states.at(-1)!;
    return this.locked.flatMap((locked, node) =>
      [...locked]
        .filter(([transaction]) => !stopped.has(node as NodeId) && !this.doubted[node]!.has(transaction))
        .map(([, fromUs]) => endUs - fromUs),
    );
  }

  /** @internal The ages of the committed transactions that a running participant has not finished. */
  openCommits(from: 'invokedUs' | 'decidedUs', { timeline, endUs }: MeasuredRun): readonly number[] {
    const { stopped } = timeline.states.at(-1)!;
    return [...this.transactions.values()]
      .filter((each) => each.decidedUs !== null && each.finishedUs === null && each[from] !== null)
      .filter(({ open }) => open.some((node) => !stopped.has(node)))
      .map((each) => endUs - each[from]!);
  }

  /** The committed transactions that all participants have finished. */
  private finished(): readonly MeasuredTransaction[] {
    return [...this.transactions.values()].filter(isFinished);
  }

  /**
   * How long participants held locks; null if an in-doubt participant still holds them. Transactions that are still
   * executing are excluded.
   */
  lockTimes(): readonly (number | null)[] {
    const stuck = this.locked.flatMap((locked, node) =>
      [...locked.keys()].filter((transaction) => this.doubted[node]!.has(transaction)),
    );
    return [...this.heldUs, ...stuck.map(() => null)];
  }
}

function isFinished(progress: Progress): progress is Progress & MeasuredTransaction {
  const { invokedUs, begunUs, committingUs, decidedUs, finishedUs, forcedToDecide, open } = progress;
  const isMeasured = invokedUs !== null && begunUs !== null && committingUs !== null && forcedToDecide !== null;
  return open.length === 0 && isMeasured && decidedUs !== null && finishedUs !== null;
}
