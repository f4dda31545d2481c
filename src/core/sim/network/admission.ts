import type { Core } from '../core.ts';
import type { SimulationEvent } from '../events/event.ts';
import type { DropReason } from '../listening/listener.ts';
import type { Microseconds, NodeId } from '../message.ts';
import type { Machine } from '../process/machine.ts';
import { allowsDuplicates, type Duplicator, delivery } from './delivery.ts';
import type { FifoLinks } from './fifo-links.ts';
import type { HeldMessages } from './held-messages.ts';
import type { Network } from './network.ts';

/** What a step of the admission has done with a message. */
type Outcome =
  /** Nothing: the message goes on to the next step, or to its handler. */
  | 'admitted'
  /** The message is in a queue, from which it will arrive again. */
  | 'postponed'
  | 'dropped'
  /** The receiver crashed or paused during the step, so the caller must begin the arrival again. */
  | 'receiver-stopped';

/** Postpones or drops a message that has reached its receiver, if the handler must not run now. */
export class Admission {
  private readonly core: Core;
  private readonly duplicator: Duplicator;
  private readonly network: Network;
  private readonly fifoLinks: FifoLinks;
  private readonly held: HeldMessages;

  constructor(core: Core, duplicator: Duplicator, network: Network, fifoLinks: FifoLinks, held: HeldMessages) {
    this.core = core;
    this.duplicator = duplicator;
    this.network = network;
    this.fifoLinks = fifoLinks;
    this.held = held;
  }

  /** Takes the steps in order, until one stops the message. `Transport.needsAdmission` must cover every step. */
  admit(event: SimulationEvent, receiver: Machine): Outcome {
    let outcome = this.queueBehindDelayedMessage(event);
    if (outcome === 'admitted') outcome = this.queueIfPausedOrBusy(event, receiver);
    if (outcome === 'admitted') outcome = this.announceEarlierBreak(event, receiver);
    if (outcome === 'admitted' && event.type!.onArriving !== null) outcome = this.interceptOnce(event, receiver);
    return outcome;
  }

  /** On a FIFO link, a message must not overtake one that a fault is delaying. */
  private queueBehindDelayedMessage(event: SimulationEvent): Outcome {
    if (!this.network.hasBlockedOrFifoLinks) return 'admitted';
    const heldUntil = this.network.touched(event.from, event.node)?.heldUntil ?? 0;
    return heldUntil > this.core.time ? this.requeue(event, heldUntil) : 'admitted';
  }

  private queueIfPausedOrBusy(event: SimulationEvent, receiver: Machine): Outcome {
    if (receiver.pauseHolds > 0) return this.queueUntilResumed(event, receiver);
    if (receiver.eventLoop === null) return 'admitted';
    const isQueued = receiver.eventLoop.queueIfBusy(event, this.fifoLinks.isFifo(event.from, event.node));
    return isQueued ? 'postponed' : 'admitted';
  }

  private queueUntilResumed(event: SimulationEvent, receiver: Machine): Outcome {
    // The network stack of a paused node still handles its own packets.
    if (!receiver.postpones(event.message!)) return 'admitted';
    event.receivedBy = receiver.incarnation;
    receiver.backlog.push(event);
    return 'postponed';
  }

  /** Before the first message on a new connection, the receiver's `onDisconnect` runs. That may trigger a fault. */
  private announceEarlierBreak(event: SimulationEvent, receiver: Machine): Outcome {
    const from = event.from as NodeId;
    if (!this.fifoLinks.isConnection(from, receiver.id)) return 'admitted';
    this.fifoLinks.connections!.notify(receiver.id, from, event.connectionBreaks);
    const hasStopped = receiver.process === null || receiver.postpones(event.message!);
    return hasStopped ? 'receiver-stopped' : 'admitted';
  }

  /** Shows the message to the interceptor of its type, and carries out the decision. */
  private interceptOnce(event: SimulationEvent, receiver: Machine): Outcome {
    if (event.shown) return 'admitted';
    event.shown = true;
    const from = event.from as NodeId;
    const { incarnation } = receiver;
    const link = from === receiver.id ? null : this.network.link(from, receiver.id);
    const caught = event.type!.onArriving!(from, receiver.id, event.message!);

    if (caught.isDropped) {
      if (link !== null) link.gapIn = event.connectionBreaks;
      return this.drop(event, 'fault');
    }
    const isConnection = this.fifoLinks.isConnection(from, receiver.id);
    const dueUs = this.core.time + caught.extraDelay;
    if (caught.isDuplicated && !isConnection) this.queueDuplicate(event, receiver, dueUs);
    if (caught.isHeld && !isConnection) return this.hold(event);
    if (caught.extraDelay > 0) return this.delay(event, receiver, dueUs);

    // The interceptor's fault may have crashed, restarted or paused the receiver.
    if (receiver.process === null) return this.drop(event, 'down');
    if (link?.fifo && receiver.incarnation !== incarnation) return this.drop(event, 'connection-lost');
    return receiver.pauseHolds > 0 ? this.queueUntilResumed(event, receiver) : 'admitted';
  }

  private queueDuplicate(event: SimulationEvent, receiver: Machine, at: Microseconds): void {
    const { core } = this;
    const from = event.from as NodeId;
    if (receiver.process === null || !allowsDuplicates(core.machines[from]!)) return;
    core.tookEffect('message-duplicated');
    const duplicate = delivery(at, from, receiver, this.duplicator.copyForDuplicate(from, event.message!), event.type!);
    // The interceptor has already seen this message, so it does not see the duplicate.
    duplicate.shown = true;
    core.push(duplicate);
  }

  private hold(event: SimulationEvent): Outcome {
    this.core.tookEffect('message-delayed');
    this.held.add(event);
    return 'postponed';
  }

  private delay(event: SimulationEvent, { eventLoop }: Machine, until: Microseconds): Outcome {
    this.core.tookEffect('message-delayed');
    if (!this.fifoLinks.isFifo(event.from, event.node)) return this.requeue(event, until);
    // The later messages of a FIFO link wait too, whether they are in flight or in the receiver's event loop.
    this.network.link(event.from, event.node).heldUntil = until;
    if (eventLoop === null) return this.requeue(event, until);
    eventLoop.delay(event, until);
    return 'postponed';
  }

  private requeue(event: SimulationEvent, at: Microseconds): Outcome {
    event.time = at;
    this.core.push(event);
    return 'postponed';
  }

  private drop({ from, node, message }: SimulationEvent, reason: DropReason): Outcome {
    this.core.feeds.onDrop(from as NodeId, node as NodeId, message!, reason);
    return 'dropped';
  }
}
