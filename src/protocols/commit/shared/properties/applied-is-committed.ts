import { transactionName } from '../../../../core/base/text/transaction-name.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Log } from '../../../../core/sim/disk/disk-types.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { CoordinatorRecord, ParticipantRecord } from '../records.ts';

/**
 * Checks each applied transaction against the node's log. The check also covers recovery, which replays the log from
 * the beginning.
 */
class AppliedIsCommitted implements Listener {
  private readonly context: PropertyContext;
  /** Cached log handles, indexed by node. */
  private readonly logs: Log<CoordinatorRecord | ParticipantRecord>[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onApply(node: NodeId, { index }: Observations['apply']): void {
    const { world } = this.context;
    this.logs[node] ??= world.diskOf(node).log('log');
    const { transaction, record } = this.logs[node].at(index)!;
    if (record === 'commit' || record === 'committed-alone') return;
    reportViolation(this.context, [node], {
      text: `transaction ${transactionName(transaction)} was applied on ${world.nameOf(node)}, but its log record is "${record}", not "commit".`,
      transactions: [transaction],
    });
  }
}

export const appliedIsCommitted: PropertyDefinition = {
  name: 'applied-is-committed',
  about: 'A node applies only transactions that its log records as committed, including during recovery.',
  source:
    'Bernstein, Hadzilacos & Goodman 1987, section 6.4. Recovery redoes only the writes of committed transactions.',
  create: (context) => new AppliedIsCommitted(context),
};
