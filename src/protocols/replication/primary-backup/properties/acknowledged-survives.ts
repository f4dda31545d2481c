import { type Moment, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { AcknowledgedUpdates, CACHE_CALLBACKS } from './acknowledged-updates.ts';

/** Checks the disk of the most recent primary at the end of the run. */
class AcknowledgedSurvives extends AcknowledgedUpdates {
  private last: (Moment & { readonly epoch: number }) | null = null;

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (role === 'primary' && (this.last === null || epoch > this.last.epoch))
      this.last = { node, epoch, atUs: this.context.world.now() };
  }

  onEnd(): void {
    if (this.last === null) return;
    const { node, epoch, atUs } = this.last;
    const missing = this.missingOn(node);
    if (missing === null) return;
    const what = missing.count === 1 ? 'an acknowledged update is' : `${missing.count} acknowledged updates are`;
    reportViolation(
      this.context,
      [node],
      {
        text: `${what} lost: ${this.context.world.nameOf(node)}, the primary of view ${epoch}, does not have ${commandName(missing.first)}.`,
        epochs: [epoch],
        commands: [missing.first],
      },
      this.context.world.now(),
      () => [missing.first.acknowledgement, { node, atUs }],
    );
  }
}

export const acknowledgedSurvives: PropertyDefinition = {
  name: 'acknowledged-survives',
  about: 'At the end of the run, the most recent primary has every acknowledged update.',
  source: 'Budhiraja, Marzullo, Schneider & Toueg 1993, Pb4',
  whyUnfailable: 'no update was acknowledged',
  cacheCallbacks: CACHE_CALLBACKS,
  create: (context) => new AcknowledgedSurvives(context),
};
