import type { Moment, PropertyContext, PropertyDefinition } from '../../../checkers/property.js';
import { commandName } from '../../../checkers/state-machine-safety.js';
import { eachOf } from '../../../sim/each-of.js';
import type { Listener } from '../../../sim/listening/listener.js';
import type { Observations } from '../../../sim/listening/observation.js';
import type { Microseconds, NodeId } from '../../../sim/message.js';

interface Application extends Moment {
  readonly session: number;
  readonly sequence: number;
}

/** Judges every application by the one before it on the same replica, and by the first one in the same slot. */
class NoHolesApplied implements Listener {
  private readonly context: PropertyContext;
  /** By server: the last slot that it applied in its present life. */
  private readonly last: number[];
  /** When it did. */
  private readonly lastUs: Microseconds[] = [];
  private readonly first: Application[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
    this.last = eachOf(context.world.servers, () => 0);
  }

  onCrash(node: NodeId): void {
    if (this.last[node] !== undefined) this.last[node] = 0;
  }

  /** A snapshot stands for every slot up to its own. */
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
      this.reportClash(index, first, { node, session, sequence, atUs });
  }

  private reportHole(node: NodeId, index: number): void {
    const { world } = this.context;
    const before = this.last[node]!;
    const times = [this.lastUs[node] ?? world.now(), world.now()];
    this.context.violate(
      [node],
      `${world.nameOf(node)} applies slot ${index} right after slot ${before}: it has not applied slot ${before + 1}.`,
      world.now(),
      () => times.map((atUs) => ({ node, atUs })),
    );
  }

  private reportClash(index: number, first: Application, other: Application): void {
    const { world } = this.context;
    this.context.violate(
      [first.node, other.node],
      `in slot ${index} ${world.nameOf(first.node)} applied ${commandName(first)}, but ${world.nameOf(other.node)} ${commandName(other)}.`,
      other.atUs,
      () => [first, other],
    );
  }
}

export const noHolesApplied: PropertyDefinition = {
  name: 'no-holes-applied',
  about: 'Replicas apply the same commands in the order of slots, without gaps.',
  source: 'Lamport, "Paxos Made Simple", 2001, section 3: each server executes the same sequence of commands',
  create: (context) => new NoHolesApplied(context),
};
