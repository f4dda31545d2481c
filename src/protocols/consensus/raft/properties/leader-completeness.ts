import { instant } from '../../../../core/base/text/quantities.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Entry } from '../messages.ts';
import { CommittedPrefix } from './committed-prefix.ts';

class LeaderCompleteness implements Listener {
  private readonly context: PropertyContext;
  private readonly committed: CommittedPrefix;

  constructor(context: PropertyContext) {
    this.context = context;
    this.committed = context.shared('raft committed prefix', (world) => new CommittedPrefix(world));
  }

  /** Given the Log Matching property, it is enough to check the last entry that was committed in an earlier term. */
  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (role !== 'leader') return;
    const last = this.committed.lastBefore(epoch);
    if (last === undefined) return;
    this.context.compared?.();
    const { end: index, term, committedIn } = last;
    const log = this.context.world.diskOf(node).log<Entry>('log');
    if (index < log.firstIndex || log.at(index)?.term === term) return;
    const { world } = this.context;
    const found =
      log.at(index) === undefined
        ? `ends at ${log.length}`
        : `has an entry from term ${log.at(index)!.term} at that index`;
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${world.nameOf(node)} became leader of term ${epoch} at ${instant(world.now())} ` +
          `without entry ${index} of term ${term}. ` +
          `That entry was committed in term ${committedIn}, but the new leader's log ${found}.`,
        epochs: [epoch, term, committedIn],
        indexes: [index],
      },
      world.now(),
      undefined,
      index,
    );
  }
}

export const leaderCompleteness: PropertyDefinition = {
  name: 'leader-completeness',
  about:
    'If a quorum persists an entry in the term that created it, every leader of a later term has that entry and all earlier ones.',
  source: 'Ongaro & Ousterhout 2014, Figure 3 and section 5.4',
  subject: { callback: 'onRole', whyIdle: 'no leader was elected' },
  whyUnfailable: 'no leader was elected after an entry had been committed',
  create: (context) => new LeaderCompleteness(context),
};
