import type { Operation } from '../../../core/models/model.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import type { Handlers, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import type { Check, Done, Health, Standing, Work } from './messages.ts';
import type { LoadBalancerOptions } from './options.ts';

/** A request that is assigned to a worker. */
export interface Job {
  readonly balancer: NodeId;
  readonly id: number;
  readonly operation: Operation;
}

/** A stateless server with a fixed number of workers and a bounded queue. */
export class Server
  extends Node<Done | Health | Reconfigure, LoadBalancerOptions>
  implements Handlers<Work | Check | Reconfigure>, Timeouts<'Served', Job>, Timeouts<'Drained'>
{
  /** The membership state is persistent, so a removed server does not rejoin the cluster when it restarts. */
  protected readonly standing = this.disk.cell<Standing>('standing', {
    phase: this.initialMembers.includes(this.id) ? 'serving' : 'out',
    changes: 0,
  });

  override onStart(): void {
    if (this.standing.value.phase === 'draining') this.setTimer('Drained', this.options.drain);
  }

  // === Requests ======================================================================================================

  onWork(balancer: NodeId, { id, operation }: Work): void {
    const hasRoom = this.work('Served', this.draw(this.options.service), { balancer, id, operation });
    if (!hasRoom) this.turnAway(balancer, id);
  }

  /** Responses do not wait for a disk sync, because requests write nothing to disk. */
  protected turnAway(balancer: NodeId, id: number): void {
    this.mark('turned-away');
    this.sendUnforced(balancer, { type: 'Done', id, served: false, value: null });
  }

  onServedTimeout({ balancer, id, operation }: Job): void {
    const { model } = this.options;
    const { value } = model!.apply(model!.initial, operation);
    this.sendUnforced(balancer, { type: 'Done', id, served: true, value });
  }

  // === Health ========================================================================================================

  onCheck(from: NodeId, { round }: Check): void {
    if (this.options.check === 'shallow') this.sendHealth(from, round);
    // If the queue is full, the health check is dropped and counts as failed.
    else this.work('Checked', 0, { from, round });
  }

  onCheckedTimeout({ from, round }: { readonly from: NodeId; readonly round: number }): void {
    this.sendHealth(from, round);
  }

  private sendHealth(balancer: NodeId, round: number | null): void {
    this.send(balancer, { type: 'Health', round, ...this.standing.value, weight: this.options.weight });
  }

  // === Membership changes ============================================================================================

  onReconfigure(_from: NodeId, order: Reconfigure): void {
    const { change, node } = order;
    const { phase } = this.standing.value;
    if (node !== this.id) {
      if (this.nodesOf('server').includes(node)) this.send(node, order);
    } else if (change === 'add' && phase !== 'serving') {
      this.cancelTimer('Drained');
      this.enter('serving');
    } else if (change === 'remove' && phase === 'serving') {
      this.enter('draining');
      this.setTimer('Drained', this.options.drain);
    }
  }

  onDrainedTimeout(): void {
    if (this.openWork() > 0) {
      this.setTimer('Drained', this.options.drain);
      return;
    }
    this.leave();
  }

  protected leave(): void {
    this.mark('drained');
    this.enter('out');
  }

  private enter(phase: Standing['phase']): void {
    this.standing.value = { phase, changes: this.standing.value.changes + 1 };
    for (const balancer of this.nodesOf('balancer')) this.sendHealth(balancer, null);
  }

  override status(): Status {
    const { workers, queue } = this.options;
    return { phase: this.standing.value.phase, open: this.openWork(), workers, queue };
  }
}
