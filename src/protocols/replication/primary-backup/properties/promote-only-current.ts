import { type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { AcknowledgedUpdates, CACHE_CALLBACKS } from './acknowledged-updates.ts';

/** Checks each new primary against the updates acknowledged so far. */
class PromoteOnlyCurrent extends AcknowledgedUpdates {
  /** The latest view that has had a primary. */
  private latest = 0;

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    // A replica may learn of its appointment only after a later view already has a primary. The late promotion is
    // harmless, because the backups reject that replica's updates.
    if (role !== 'primary' || epoch < this.latest) return;
    this.latest = epoch;
    const missing = this.missingOn(node);
    if (missing === null) return;
    reportViolation(
      this.context,
      [node],
      {
        text:
          `${this.context.world.nameOf(node)} became primary of view ${epoch} without ${commandName(missing.first)}` +
          `${missing.count === 1 ? '' : ` and ${missing.count - 1} more`}, which had already been acknowledged.`,
        epochs: [epoch],
        commands: [missing.first],
      },
      this.context.world.now(),
      () => [missing.first.acknowledgement, { node, atUs: this.context.world.now() }],
    );
  }
}

export const promoteOnlyCurrent: PropertyDefinition = {
  name: 'promote-only-current',
  about: 'A replica that becomes primary of the latest view has every acknowledged update.',
  source: 'Budhiraja, Marzullo, Schneider & Toueg 1993, section 4',
  whyUnfailable: 'no replica became primary after an update had been acknowledged',
  cacheCallbacks: CACHE_CALLBACKS,
  create: (context) => new PromoteOnlyCurrent(context),
};
