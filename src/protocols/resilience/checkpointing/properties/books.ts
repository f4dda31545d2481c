import type { Moment } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import { INITIAL_BALANCE } from '../payments.ts';

/** Obsolete ledger entries are pruned only once the number of entries reaches this threshold. */
const PRUNE_THRESHOLD = 100;

/** The balance and payment counts of a process when it took a checkpoint. */
export interface Entry extends Moment {
  readonly money: number;
  /** The number of payments made to each process. */
  readonly paid: readonly number[];
  /** The number of payments received from each process. */
  readonly received: readonly number[];
}

/**
 * An independent ledger of the payments that have not been rolled back. The ledger does not rely on the balances that
 * processes report.
 */
export class Books implements Listener {
  /** The amounts of all payments in order, indexed by payer and payee. */
  readonly amounts: readonly number[][][];
  /** The number of payments received, indexed by payee and payer. */
  readonly received: readonly number[][];
  /** The expected balance of each process. */
  readonly money: number[];
  private readonly world: World;
  /** The ledger entries, keyed by process and checkpoint number. */
  private readonly entries: readonly Map<number, Entry>[];

  constructor(world: World) {
    this.world = world;
    this.amounts = eachOf(world.servers, () => eachOf(world.servers, () => []));
    this.received = eachOf(world.servers, () => eachOf(world.servers, () => 0));
    this.money = eachOf(world.servers, () => INITIAL_BALANCE);
    this.entries = eachOf(world.servers, () => new Map());
  }

  /** Returns the instance that all properties of a run share. */
  static sharedBy(run: { shared<T extends Listener>(name: string, create: (world: World) => T): T }): Books {
    return run.shared('payments', (world) => new Books(world));
  }

  onMoneyPaid(node: NodeId, { to, amount }: { readonly to: NodeId; readonly amount: number }): void {
    this.amounts[node]![to]!.push(amount);
    this.money[node]! -= amount;
  }

  onMoneyReceived(node: NodeId, { from, amount }: { readonly from: NodeId; readonly amount: number }): void {
    this.received[node]![from]! += 1;
    this.money[node]! += amount;
  }

  onCheckpointRecorded(node: NodeId, { number }: { readonly number: number }): void {
    const paid = eachOf(this.amounts[node]!, ({ length }) => length);
    const received = [...this.received[node]!];
    this.entries[node]!.set(number, { node, atUs: this.world.now(), money: this.money[node]!, paid, received });
  }

  /** A process that crashes before its first write is durable has sent nothing, and restarts from the initial state. */
  onCrash(node: NodeId): void {
    const epoch = this.world.diskOf(node).cell<number | null>('epoch', null);
    if (epoch.durable === null) this.onCheckpointRestored(node, { number: 0 });
  }

  onCheckpointRestored(node: NodeId, { number }: { readonly number: number }): void {
    const entry = this.entryOf(node, number);
    this.amounts[node]!.forEach((amounts, to) => {
      amounts.length = Math.min(amounts.length, entry?.paid[to] ?? 0);
    });
    this.received[node]!.forEach((_, from) => {
      this.received[node]![from] = entry?.received[from] ?? 0;
    });
    this.money[node] = entry?.money ?? INITIAL_BALANCE;
  }

  /** Removes the ledger entries for checkpoints that are no longer on disk. */
  onDurable(node: NodeId): void {
    const entries = this.entries[node];
    if (entries === undefined || entries.size < PRUNE_THRESHOLD) return;
    const checkpoints = this.world.diskOf(node).map<unknown, number>('checkpoints');
    const latest = Math.max(...entries.keys());
    for (const number of entries.keys()) {
      if (number < latest && !checkpoints.has(number) && checkpoints.durable(number) === undefined)
        entries.delete(number);
    }
  }

  /** Returns the ledger entry for a checkpoint, or undefined for the initial state. */
  entryOf(node: NodeId, number: number): Entry | undefined {
    return this.entries[node]!.get(number);
  }
}
