import {
  type Moment,
  type PropertyContext,
  type PropertyDefinition,
  reportViolation,
} from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';

interface Application extends Moment {
  readonly session: number;
  readonly sequence: number;
}

/**
 * Compares each applied slot with the previous slot on the same replica, and with the first command that any replica
 * applied in that slot.
 */
class NoHolesApplied implements Listener {
  private readonly context: PropertyContext;
  /** The last slot that each server applied since it last started. */
  private readonly last: number[];
  /** The time at which each server applied that slot. */
  private readonly lastUs: Microseconds[] = [];
  private readonly first: Application[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
    this.last = eachOf(context.world.servers, () => 0);
  }

  onCrash(node: NodeId): void {
    if (this.last[node] !== undefined) this.last[node] = 0;
  }

  /** Restoring a snapshot counts as applying every slot that it covers. */
  onRestore(node: NodeId, { index }: Observations['restore']): void {
    this.last[node] = index;
  }

  onApply(node: NodeId, { index, session, sequence }: Observations['apply']): void {
    const atUs = this.context.world.now();
    if (index !== this.last[node]! + 1) this.reportHole(node, index);
    this.last[node] = index;
    this.lastUs[node] = atUs;
    const first = this.first[index];
    if (first === undefined) this.first[index] = { node, session, sequence, atUs };
    else if (first.session !== session || first.sequence !== sequence)
      this.reportConflict(index, first, { node, session, sequence, atUs });
  }

  private reportHole(node: NodeId, index: number): void {
    const { world } = this.context;
    const before = this.last[node]!;
    const times = [this.lastUs[node] ?? world.now(), world.now()];
    reportViolation(
      this.context,
      [node],
      {
        text: `${world.nameOf(node)} applied slot ${index} directly after slot ${before}, skipping slot ${before + 1}.`,
        indexes: [index, before, before + 1],
      },
      world.now(),
      () => times.map((atUs) => ({ node, atUs })),
      before + 1,
    );
  }

  private reportConflict(index: number, first: Application, other: Application): void {
    const { world } = this.context;
    reportViolation(
      this.context,
      [first.node, other.node],
      {
        text: `in slot ${index}, ${world.nameOf(first.node)} applied ${commandName(first)}, but ${world.nameOf(other.node)} applied ${commandName(other)}.`,
        indexes: [index],
        commands: [first, other],
      },
      other.atUs,
      () => [first, other],
      index,
    );
  }
}

export const noHolesApplied: PropertyDefinition = {
  name: 'no-holes-applied',
  about: 'All replicas apply the same commands in slot order, without gaps.',
  source: 'Lamport, "Paxos Made Simple", 2001, section 3. Every server executes the same sequence of commands.',
  create: (context) => new NoHolesApplied(context),
};
