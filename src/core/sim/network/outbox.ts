import type { Core } from '../core.ts';
import type { SimulationEvent } from '../events/event.ts';
import type { Message, NodeId } from '../message.ts';
import type { Executor } from '../process/executor.ts';
import { HeldMessage, type Machine } from '../process/machine.ts';
import { ORPHANED } from './message-types.ts';
import type { Transport } from './transport.ts';

/**
 * Holds each message until the sender's earlier writes are durable. Protocols that acknowledge writes depend on this
 * ordering. The engine enforces the ordering so that a protocol cannot accidentally violate it.
 */
export class Outbox {
  private readonly core: Core;
  private readonly executor: Executor;
  private readonly transport: Transport;

  constructor(core: Core, executor: Executor, transport: Transport) {
    this.core = core;
    this.executor = executor;
    this.transport = transport;
  }

  send(machine: Machine, to: NodeId, message: Message): void {
    const { forced, durable } = machine.disk.journal;
    if (forced <= durable) this.transport.send(machine, to, message);
    else machine.outbox.push(new HeldMessage(to, message, forced));
  }

  /** Whether `send` would drop this message at once. */
  discards(machine: Machine, to: NodeId, message: Message): boolean {
    const { forced, durable } = machine.disk.journal;
    return forced <= durable && machine.pauseHolds === 0 && this.transport.discards(machine.id, to, message);
  }

  /**
   * Completes a sync, making the writes issued before it durable. Only one sync runs at a time, so the next sync can
   * start once this one has completed.
   */
  syncEnds(event: SimulationEvent): void {
    const machine = this.core.machines[event.node]!;
    if (machine.process === null || machine.incarnation !== event.incarnation) return;
    const { journal, synced, health } = machine.disk;
    if (health.stalls > 0) {
      machine.stalledSync = event;
      this.core.tookEffect('sync-stalled');
      return;
    }
    if (health.isBroken) {
      this.core.count(event, journal.durable);
      this.executor.failDisk(machine);
      return;
    }
    const writes = journal.endSync(synced);
    this.core.count(event, journal.durable);
    const { first } = machine.outbox;
    const released = first !== null && first.barrier <= journal.durable;
    this.core.feeds.onDurable(machine.id, writes, released);
    // The completed sync may have triggered a fault that crashed the node.
    if (machine.process === null || machine.incarnation !== event.incarnation) return;
    if (machine.pauseHolds > 0) machine.missedSync = true;
    else this.release(machine);
    if (machine.process === null || machine.incarnation !== event.incarnation) return;
    this.executor.afterWrites(machine);
  }

  /** Notifies the node that its writes are durable and then sends the messages that were waiting for them. */
  release(machine: Machine): void {
    const hears = machine.process!.onDurable;
    if (hears !== undefined) this.executor.run(machine, hears, 'onDurable');
    machine.host?.releaseObservations();
    const { outbox } = machine;
    const { durable } = machine.disk.journal;
    // If a fault crashes the node while it sends one message, the remaining messages are lost too.
    while (outbox.first !== null && outbox.first.barrier <= durable && machine.outbox === outbox) {
      const { to, message, isOrphaned } = outbox.shift();
      const isLost = isOrphaned && this.transport.isConnection(machine.id, to);
      this.transport.send(machine, to, message, isLost ? ORPHANED : null);
    }
  }

  /** Sends the messages that a pause stopped, for as long as their process lives. */
  resume(machine: Machine): void {
    const { unsent, process } = machine;
    machine.unsent = [];
    for (const { to, message, caught } of unsent)
      if (machine.process === process) this.transport.send(machine, to, message, caught);
  }
}
