import type { Core } from '../core.ts';
import type { SimulationEvent } from '../events/event.ts';
import type { NodeId } from '../message.ts';

interface Held {
  readonly event: SimulationEvent;
  readonly role: string;
  readonly epoch: number;
  hasLeftRole: boolean;
}

/** Holds each message until its receiver re-enters the role that it had when the message arrived. */
export class HeldMessages {
  private readonly core: Core;
  private held: Held[] = [];

  constructor(core: Core) {
    this.core = core;
  }

  add(event: SimulationEvent): void {
    const { role, epoch } = this.core.machines[event.node]!;
    this.held.push({ event, role, epoch, hasLeftRole: false });
  }

  /**
   * Releases the messages that were held until the node re-entered its role. Announcing the same role and epoch again
   * does not count as re-entering the role.
   */
  noteRole(node: NodeId): void {
    if (this.held.length === 0) return;
    const { role, epoch } = this.core.machines[node]!;
    for (const each of this.held) each.hasLeftRole ||= each.event.node === node && each.role !== role;
    this.release(
      (each) => each.event.node === node && each.role === role && (each.hasLeftRole || each.epoch !== epoch),
    );
  }

  release(isDue: (held: Held) => boolean = () => true): void {
    const due = this.held.filter(isDue);
    this.held = this.held.filter((each) => !isDue(each));
    for (const { event } of due) {
      event.time = this.core.time;
      this.core.push(event);
    }
  }
}
