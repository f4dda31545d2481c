import type { PropertyContext } from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import type { Log } from '../../../../core/sim/disk/disk-types.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Transaction, Zxid } from '../messages.ts';

/** A broadcast or delivered transaction, identified by its zxid and its client command. */
export interface Placed extends Zxid {
  readonly session: number;
  readonly sequence: number;
}

/**
 * Base class for the atomic broadcast properties (Junqueira, Reed & Serafini 2011). The class derives broadcast and
 * delivery events from the events that the servers report.
 */
export abstract class Deliveries implements Listener {
  protected readonly context: PropertyContext;
  /** The last transaction that each server has delivered since it started, if any. */
  protected readonly last = new Map<NodeId, Zxid>();
  private readonly histories = new Map<NodeId, Log<Transaction>>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  /** An append by the leader of an epoch counts as a broadcast. Followers only append what they receive. */
  onAppend(node: NodeId, name: string, index: number, entry: unknown): void {
    const { world } = this.context;
    if (name !== 'history' || !['prospect', 'leader'].includes(world.roleOf(node))) return;
    const { epoch, request } = entry as Transaction;
    this.broadcasts(node, { epoch, index, session: request.session, sequence: request.sequence });
  }

  onApply(node: NodeId, { index, session, sequence }: Observations['apply']): void {
    const delivered = { epoch: this.epochAt(node, index), index, session, sequence };
    this.delivers(node, delivered);
    this.last.set(node, delivered);
  }

  onRestore(node: NodeId, { index }: Observations['restore']): void {
    this.last.set(node, { epoch: 0, index });
  }

  onCrash(node: NodeId): void {
    this.last.delete(node);
  }

  protected broadcasts(_node: NodeId, _transaction: Placed): void {}

  protected delivers(_node: NodeId, _transaction: Placed): void {}

  private epochAt(node: NodeId, index: number): number {
    const history = this.histories.getOrInsertComputed(node, () =>
      this.context.world.diskOf(node).log<Transaction>('history'),
    );
    return history.at(index)?.epoch ?? 0;
  }

  protected nameOf(node: NodeId): string {
    return this.context.world.nameOf(node);
  }
}

/** Formats a transaction with its epoch and index, for example `2:17 (command 4 of session 1)`. */
export function describeTransaction({ epoch, index, session, sequence }: Placed): string {
  return `${epoch}:${index} (${commandName({ session, sequence })})`;
}

export function isSame(one: Placed, other: Placed): boolean {
  return one.epoch === other.epoch && one.session === other.session && one.sequence === other.sequence;
}
