import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';

class LeaderAppendOnly implements Listener {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onTruncate(node: NodeId, name: string, length: number): void {
    const { world } = this.context;
    if (name !== 'log' || world.roleOf(node) !== 'leader') return;
    reportViolation(
      this.context,
      [node],
      {
        text: `${world.nameOf(node)}, leader of term ${world.epochOf(node)}, truncated its own log to ${length} entries.`,
        epochs: [world.epochOf(node)],
      },
      world.now(),
      undefined,
      length + 1,
    );
  }
}

export const leaderAppendOnly: PropertyDefinition = {
  name: 'leader-append-only',
  about: 'A leader never overwrites or deletes entries in its log.',
  source: 'Ongaro & Ousterhout 2014, Figure 3 and section 5.3',
  subject: { callback: 'onAppend', whyIdle: 'no server appended an entry' },
  create: (context) => new LeaderAppendOnly(context),
};
