import type { Begun, Decided } from '../../checkers/atomic-commit.ts';
import type { NodeId } from '../../sim/message.ts';
import { commandId } from '../../workloads/history.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';

/** Finds the operations that the data model refused, such as overdrafts. Their clients see only an abort. */
export class Refusals {
  /** The operation of each transaction that no node has decided yet. */
  private readonly undecided = new Map<string, number>();
  private readonly refused = new Set<number>();

  onTransactionBegun(_coordinator: NodeId, { transaction, session, sequence }: Begun): void {
    this.undecided.set(transaction, commandId(session, sequence));
  }

  onTransactionDecided(_node: NodeId, { transaction, refused }: Decided): void {
    const operation = this.undecided.get(transaction);
    if (refused && operation !== undefined) this.refused.add(operation);
    this.undecided.delete(transaction);
  }

  has({ process, sequence }: ClientOperation): boolean {
    return this.refused.has(commandId(process, sequence));
  }
}
