import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { MembershipChange, Reconfigure } from '../../../../core/sim/membership.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Standing } from '../messages.ts';

class GracefulDrain implements Listener {
  private readonly context: PropertyContext;
  /** The number of outstanding requests at each server. */
  private readonly open = new Map<NodeId, number>();
  /** The last membership change that an operator requested for each server. */
  private readonly ordered = new Map<NodeId, MembershipChange>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onDeliver(_from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Work') this.open.set(to, (this.open.get(to) ?? 0) + 1);
    if (type === 'Reconfigure' && (message as Reconfigure).node === to) {
      this.ordered.set(to, (message as Reconfigure).change);
    }
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Done') this.open.set(from, (this.open.get(from) ?? 0) - 1);
  }

  onCell(server: NodeId, name: string, value: unknown): void {
    if (name !== 'standing') return;
    const { phase } = value as Standing;
    const open = this.open.get(server) ?? 0;
    const order = this.ordered.get(server);
    if (phase === 'out' && open > 0) this.report(server, `left with ${open} requests outstanding`);
    if (phase === 'serving' && order !== 'add')
      this.report(server, 'started serving although no operator had added it');
    if (phase !== 'serving' && order !== 'remove')
      this.report(server, 'stopped serving although no operator had removed it');
  }

  private report(server: NodeId, what: string): void {
    this.context.violate([server], `${this.context.world.nameOf(server)} ${what}.`);
  }

  onCrash(node: NodeId): void {
    this.open.delete(node);
  }
}

export const gracefulDrain: PropertyDefinition = {
  name: 'graceful-drain',
  about:
    'A removed server finishes its outstanding requests before it leaves the cluster, and does not rejoin until an operator adds it again.',
  source: 'Kubernetes, documentation, "Pod Lifecycle"',
  create: (context) => new GracefulDrain(context),
};
