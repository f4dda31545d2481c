import type { Model } from '../../models/model.ts';
import type { Hears, Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { NodeId } from '../../sim/message.ts';
import { commandId } from '../../workloads/history.ts';

interface Begun {
  readonly transaction: string;
  readonly session?: number;
  readonly sequence?: number;
}

interface Decided {
  readonly transaction: string;
  readonly outcome: string;
}

/**
 * The updates that a commit protocol has committed, in the order of their first decisions. Under two-phase locking, that
 * order is a linearization. Reads are left out, because they may release their locks before the decision.
 */
export class CommitOrder implements Listener, Hears<'transaction:begun', Begun>, Hears<'transaction:decided', Decided> {
  /** Commands, encoded by `commandId`. */
  readonly order: number[] = [];
  private readonly model: Model;
  private readonly updates = new Set<number>();
  private readonly undecided = new Map<string, number>();

  constructor(model: Model) {
    this.model = model;
  }

  onInvoke(_client: NodeId, { process, sequence, f }: Observations['invoke']): void {
    if (this.model.operations[f]?.readOnly !== true) this.updates.add(commandId(process, sequence));
  }

  onTransactionBegun(_coordinator: NodeId, { transaction, session, sequence }: Begun): void {
    if (session === undefined || sequence === undefined) return;
    const command = commandId(session, sequence);
    if (this.updates.has(command)) this.undecided.set(transaction, command);
  }

  onTransactionDecided(_node: NodeId, { transaction, outcome }: Decided): void {
    const command = this.undecided.get(transaction);
    if (command !== undefined && outcome === 'commit') this.order.push(command);
    this.undecided.delete(transaction);
  }
}
