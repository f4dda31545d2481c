import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { CommittedPrefix } from './committed-prefix.ts';

/**
 * Checks that entries are durable on a quorum when a server commits them. Checking commits is enough, because entries
 * are applied and acknowledged only after they commit.
 */
class CommittedIsDurable implements Listener {
  private readonly context: PropertyContext;
  private readonly committed: CommittedPrefix;

  constructor(context: PropertyContext) {
    this.context = context;
    this.committed = context.shared('raft committed prefix', (world) => new CommittedPrefix(world));
  }

  onCommit(node: NodeId, { index, epoch }: Observations['commit']): void {
    if (index <= this.committed.length) return;
    // Check the node's disk again. With zero disk latency, listeners are notified of a write only after the handler
    // returns, and the handler may already have committed the entry.
    this.committed.onDurable(node);
    if (index <= this.committed.length) return;
    const { world } = this.context;
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${world.nameOf(node)} committed up to index ${index} in term ${epoch}, but the log is safe only up to index ` +
          `${this.committed.length}. No later entry reached the disks of a quorum during the term that created it.`,
        epochs: [epoch],
        indexes: [index],
      },
      world.now(),
      undefined,
      index,
    );
  }
}

export const committedIsDurable: PropertyDefinition = {
  name: 'committed-is-durable',
  about:
    'A server commits, applies or acknowledges an entry only after a quorum has persisted it or a later entry. ' +
    'The quorum must persist that entry in the term that created it.',
  source: 'Ongaro & Ousterhout 2014, sections 5.3 and 5.4.2, Figure 8',
  subject: { callback: 'onCommit', whyIdle: 'no entry was committed' },
  create: (context) => new CommittedIsDurable(context),
};
