import type { Core } from '../core.ts';
import type { Message, Microseconds, NodeId } from '../message.ts';
import type { Machine } from '../process/machine.ts';
import { allowsDuplicates, type Duplicator, delivery } from './delivery.ts';
import type { FifoLinks } from './fifo-links.ts';
import { CORRUPTED, DUPLICATED, type Fate, LOST } from './link.ts';
import type { LinkTrouble } from './link-trouble.ts';
import type { Interception, MessageType } from './message-types.ts';
import type { Network } from './network.ts';

/** The time of a delivery until the link's queue has planned it. */
const UNPLANNED: Microseconds = 0;

/** Sends the messages for which a latency is not enough, because a fault, a rate, an order or a loss applies. */
export class LinkDepartures {
  private readonly core: Core;
  private readonly duplicator: Duplicator;
  private readonly network: Network;
  private readonly fifoLinks: FifoLinks;

  constructor(core: Core, duplicator: Duplicator, network: Network, fifoLinks: FifoLinks) {
    this.core = core;
    this.duplicator = duplicator;
    this.network = network;
    this.fifoLinks = fifoLinks;
  }

  /** The general form of `Transport.travel`. It draws even for a blocked message, so that later draws stay the same. */
  travel(from: NodeId, receiver: Machine, message: Message, type: MessageType, caught: Interception): void {
    const { core, fifoLinks } = this;
    const link = this.network.link(from, receiver.id);
    const fate = link.drawFate();
    if (link.fifo) link.serve(fifoLinks.generationOf(from, receiver));
    const faultDelay = link.trouble?.extraDelay(link.queue.wait > 0) ?? 0;
    const latency = link.drawLatency() + caught.extraDelay + faultDelay;
    if (link.fifo && fifoLinks.connections?.tryOpen(from, receiver.id) === false) {
      core.feeds.onDrop(from, receiver.id, message, 'connection-lost');
    } else if (link.blocks > 0) {
      core.feeds.onDrop(from, receiver.id, message, 'blocked');
    } else {
      link.queue.load(message);
      this.applyFate(fate, latency, caught, from, receiver, message, type);
    }
  }

  /** Drops the message, or queues one or two deliveries of it. */
  applyFate(
    fate: Fate,
    latency: Microseconds,
    caught: Interception,
    from: NodeId,
    receiver: Machine,
    message: Message,
    type: MessageType,
  ): void {
    const { core, fifoLinks } = this;
    if (fate === LOST) {
      core.feeds.onDrop(from, receiver.id, message, 'loss');
      return;
    }
    const link = this.network.link(from, receiver.id);
    const event = delivery(UNPLANNED, from, receiver, message, type);
    if (fate === CORRUPTED) event.lost = 'corrupt';
    link.queue.plan(event, latency);
    if (link.trouble !== null) this.reportEffects(link.trouble, event.time);
    core.push(event);
    if (fifoLinks.isConnection(from, receiver.id)) {
      event.connectionBreaks = fifoLinks.connections!.breaks(from, receiver.id);
    } else if ((fate === DUPLICATED || caught.isDuplicated) && allowsDuplicates(core.machines[from]!)) {
      core.tookEffect('message-duplicated');
      const duplicate = delivery(UNPLANNED, from, receiver, this.duplicator.copyForDuplicate(from, message), type);
      duplicate.lost = event.lost;
      link.follow(duplicate, link.copyLatency(), caught.extraDelay);
      core.push(duplicate);
    }
  }

  private reportEffects(trouble: LinkTrouble, arrival: Microseconds): void {
    trouble.arrives(arrival);
    for (const effect of trouble.effects) this.core.tookEffect(effect);
  }
}
