import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Position } from '../channels.ts';
import { type Checkpoint, startOf } from '../checkpoint.ts';
import { Books } from './books.ts';

/** One process's part of a global checkpoint. */
interface Part {
  readonly node: NodeId;
  readonly number: number;
  readonly position: Position;
  readonly underWay: Checkpoint['underWay'];
}

/**
 * Checks the consistency of each coordinated checkpoint once every process has saved its part. Also checks each
 * recovery line and the payments that survive each recovery.
 */
class ConsistentCut implements Listener {
  private readonly context: PropertyContext;
  private readonly books: Books;
  /** The processes that have rolled back but not yet resumed. */
  private readonly rolledBack = new Set<NodeId>();
  /** The checkpoints restored in the latest recovery. */
  private line = new Map<NodeId, Part>();
  private epoch = 0;

  constructor(context: PropertyContext) {
    this.context = context;
    this.books = Books.sharedBy(context);
  }

  onMap(_node: NodeId, name: string, key: string | number, value: unknown): void {
    if (name !== 'checkpoints' || value === undefined || this.context.options?.method !== 'coordinated') return;
    const parts = this.context.world.servers.flatMap((node) => this.partOf(node, Number(key)) ?? []);
    if (parts.length === this.context.world.servers.length) this.checkCut(parts);
  }

  onCheckpointRestored(node: NodeId, { number }: { readonly number: number }): void {
    this.rolledBack.add(node);
    const { world, options } = this.context;
    if (options?.method === 'logging') return;
    if (world.epochOf(node) !== this.epoch) this.line = new Map();
    this.epoch = world.epochOf(node);
    this.line.set(node, this.partOf(node, number) ?? this.start(node));
    if (this.line.size === world.servers.length) this.checkCut([...this.line.values()]);
  }

  private partOf(node: NodeId, number: number): Part | undefined {
    const checkpoint = this.context.world.diskOf(node).map<Checkpoint, number>('checkpoints').get(number);
    return checkpoint && { node, number, ...checkpoint };
  }

  private start(node: NodeId): Part {
    return { node, number: 0, ...startOf(this.context.world.servers.length) };
  }

  private checkCut(parts: readonly Part[]): void {
    for (const from of parts) for (const to of parts) if (from !== to) this.compare(from, to);
  }

  /**
   * Checks that every sent message was received, is in flight or can be retransmitted, and that no unsent message was
   * received.
   */
  private compare(from: Part, to: Part): void {
    const sent = from.position.sent[to.node]!;
    const gone = sent - from.position.unconfirmed[to.node]!.length;
    const known = to.position.received[from.node]! + to.underWay[from.node]!.length;
    if (known >= gone && known <= sent) return;
    const { world } = this.context;
    const [sender, receiver] = [world.nameOf(from.node), world.nameOf(to.node)];
    const checkpoint = `Checkpoint ${to.number} of ${receiver}`;
    this.context.violate(
      [from.node, to.node],
      known > sent
        ? `${checkpoint} includes message ${known} from ${sender}, which had not been sent at checkpoint ${from.number} of ${sender}.`
        : `${checkpoint} lacks message ${known + 1} from ${sender}, which was sent before checkpoint ${from.number} of ${sender} and is not recorded as in flight.`,
      world.now(),
      () => [from, to].flatMap(({ node, number }) => this.books.entryOf(node, number) ?? []),
    );
  }

  onCrash(node: NodeId): void {
    this.rolledBack.delete(node);
  }

  onRole(node: NodeId, { role }: Observations['role']): void {
    if (role !== 'running' || !this.rolledBack.delete(node)) return;
    for (const other of this.context.world.servers) {
      if (!this.worksWith(node, other)) continue;
      this.checkPayments(node, other);
      this.checkPayments(other, node);
    }
  }

  private worksWith(node: NodeId, other: NodeId): boolean {
    const { world } = this.context;
    if (node === other || this.rolledBack.has(other) || world.isDown(other)) return false;
    return world.roleOf(other) !== 'recovering' && world.epochOf(other) === world.epochOf(node);
  }

  private checkPayments(from: NodeId, to: NodeId): void {
    const paid = this.books.amounts[from]![to]!.length;
    const received = this.books.received[to]![from]!;
    if (received <= paid) return;
    const { world } = this.context;
    const [payer, payee] = [world.nameOf(from), world.nameOf(to)];
    this.context.violate(
      [from, to],
      `After recovery, ${payee} has received payment ${received} from ${payer}, but ${payer} has made only ${paid}.`,
    );
  }
}

export const consistentCut: PropertyDefinition = {
  name: 'consistent-cut',
  about:
    'Every global checkpoint and recovery line is consistent: each received message was sent, and each sent message was received or is recorded as in flight.',
  source: 'Chandy & Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems", 1985',
  create: (context) => new ConsistentCut(context),
};
