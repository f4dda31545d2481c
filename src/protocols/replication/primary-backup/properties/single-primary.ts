import { instant } from '../../../../core/base/text/quantities.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';

interface Update {
  readonly view: number;
}

/** The primary of a view and the time of its promotion. */
interface Primary {
  readonly node: NodeId;
  readonly sinceUs: number;
}

class SinglePrimary implements Pick<Listener, 'onRole' | 'onCell' | 'onCrash'>, Hears<'replica:update', Update> {
  private readonly context: PropertyContext;
  private readonly primaries = new Map<number, Primary>();
  /** The highest view that each replica has seen. */
  private readonly seen: number[];
  /** The time at which each replica saw that view. */
  private readonly seenUs: Microseconds[] = [];

  constructor(context: PropertyContext) {
    this.context = context;
    this.seen = eachOf(context.world.servers, () => 0);
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (role !== 'primary') return;
    this.see(node, epoch);
    const { world } = this.context;
    const leaderRole = this.primaries.get(epoch);
    if (leaderRole === undefined) this.primaries.set(epoch, { node, sinceUs: world.now() });
    else if (leaderRole.node !== node) {
      reportViolation(
        this.context,
        [leaderRole.node, node],
        {
          text: `view ${epoch} has two primaries: ${world.nameOf(leaderRole.node)} since ${instant(leaderRole.sinceUs)}, ${world.nameOf(node)} since ${instant(world.now())}.`,
          epochs: [epoch],
          timesUs: [leaderRole.sinceUs],
        },
        world.now(),
        () => [
          { node: leaderRole.node, atUs: leaderRole.sinceUs },
          { node, atUs: world.now() },
        ],
      );
    }
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    if (name === 'view' && typeof value === 'number') this.see(node, value);
  }

  /** A faulty replica may lower its stored view number or fail to raise it, so that number alone is not enough. */
  private see(node: NodeId, view: number): void {
    if (view <= this.seen[node]!) return;
    this.seen[node] = view;
    this.seenUs[node] = this.context.world.now();
  }

  /** A crash loses any view number that was not yet durable. */
  onCrash(node: NodeId): void {
    if (node < this.seen.length) this.seen[node] = this.durable(node);
  }

  private durable(node: NodeId): number {
    const value: unknown = this.context.world.diskOf(node).cell<unknown>('view', 0).durable;
    return typeof value === 'number' ? value : 0;
  }

  onReplicaUpdate(node: NodeId, { view }: Update): void {
    this.see(node, view);
    if (view >= this.seen[node]!) return;
    const { world } = this.context;
    reportViolation(
      this.context,
      [node],
      {
        text: `${world.nameOf(node)} accepted an update from view ${view} after seeing view ${this.seen[node]}.`,
        epochs: [view, this.seen[node]!],
      },
      world.now(),
      () => [
        { node, atUs: this.seenUs[node]! },
        { node, atUs: world.now() },
      ],
    );
  }
}

export const singlePrimary: PropertyDefinition = {
  name: 'single-primary',
  about:
    'Each view has at most one primary, and a replica never accepts an update from a view older than one it has seen.',
  source:
    'Budhiraja, Marzullo, Schneider & Toueg 1993, property Pb1. Epochs and fencing follow the classic view service design.',
  create: (context) => new SinglePrimary(context),
};
