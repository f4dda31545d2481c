import type { Lies } from '../byzantine.ts';
import { copyOf, SILENT } from '../copy.ts';
import type { Core } from '../core.ts';
import type { SimulationEvent } from '../events/event.ts';
import type { DropReason } from '../listening/listener.ts';
import type { Message, NodeId } from '../message.ts';
import { NameTable } from '../name-table.ts';
import type { Executor } from '../process/executor.ts';
import type { Machine } from '../process/machine.ts';
import { Admission } from './admission.ts';
import type { Connections } from './connections.ts';
import { delivery } from './delivery.ts';
import { FifoLinks } from './fifo-links.ts';
import { HeldMessages } from './held-messages.ts';
import { CARRIED } from './link.ts';
import { LinkDepartures } from './link-departures.ts';
import { type Interception, MessageType, PASS } from './message-types.ts';
import { ASK_LINK, type Network } from './network.ts';
import { WatchedDepartures } from './watched-departures.ts';

/**
 * Carries messages from their senders, over the links, to the handlers of their receivers. An ordinary message passes
 * only through this file:
 *
 *     send → leave → travel → the event queue → arrive → the receiver's handler
 *
 * Each step hands its unusual cases to another file, which also keeps the step small enough for V8 to inline.
 *
 *     leave    watched-departures.ts   something inspects or intercepts the message, or a node sends it to itself
 *     travel   link-departures.ts      the link is faulty, limited or FIFO, or it loses, corrupts or repeats the message
 *     arrive   admission.ts            the message may have to wait, or a fault intercepts it
 */
export class Transport {
  readonly types = new NameTable((name, index) => new MessageType(name, index));
  /**
   * If true, the receiver gets the sender's copy of a message instead of a second copy. This is safe only if nothing
   * else refers to that copy, so a caller may set the field only if no listener keeps messages. The field is cleared as
   * soon as a message is rewritten or injected.
   */
  handsOver = false;
  readonly held: HeldMessages;
  private readonly core: Core;
  private readonly executor: Executor;
  private readonly network: Network;
  private readonly usesConnections: boolean;
  private readonly fifoLinks: FifoLinks;
  private readonly linkDepartures: LinkDepartures;
  private readonly watchedDepartures: WatchedDepartures;
  private readonly admission: Admission;

  constructor(core: Core, executor: Executor, network: Network, connections: Connections | null, lies: Lies) {
    this.core = core;
    this.held = new HeldMessages(core);
    this.executor = executor;
    this.network = network;
    this.usesConnections = connections !== null;
    this.fifoLinks = new FifoLinks(network, connections);
    this.linkDepartures = new LinkDepartures(core, this, network, this.fifoLinks);
    this.watchedDepartures = new WatchedDepartures(core, this, this.linkDepartures, lies);
    this.admission = new Admission(core, this, network, this.fifoLinks, this.held);
  }

  // --- The path of an ordinary message ---

  /**
   * Accepts every message of a process. A paused process sends nothing until it resumes.
   *
   * @param caught what was decided about the message while it waited in its sender, such as a delay. Usually null.
   */
  send(sender: Machine, to: NodeId, message: Message, caught: Interception | null = null): void {
    if (sender.pauseHolds > 0 && sender.postpones(message)) sender.unsent.push({ to, message, caught });
    else if (caught === null) this.leave(sender.id, to, message);
    else this.watchedDepartures.leaveAsDecided(sender.id, to, message, this.types.of(message.type), caught);
  }

  /** Counts a message as sent, tells the listeners, and puts it on its link. */
  leave(from: NodeId, to: NodeId, message: Message): void {
    const { core } = this;
    const type = this.types.of(message.type);
    const receiver = core.machines[to];
    const isWatched = core.inspects || type.onLeaving !== null || type.onLeft !== null;
    if (isWatched || from === to || receiver === undefined) {
      this.watchedDepartures.leave(from, to, message, type);
      return;
    }
    type.sent += 1;
    core.feeds.onSend(from, to, message, type.name);
    this.travel(from, receiver, message, type);
  }

  /** @internal Draws the fate and the latency of a message, and queues its delivery. */
  travel(from: NodeId, receiver: Machine, message: Message, type: MessageType): void {
    const { core, network } = this;
    // `draw` leaves its second result in `drawnLatency`, to avoid an allocation.
    const fate = network.draw(from, receiver.id);
    if (fate === CARRIED) core.push(delivery(core.time + network.drawnLatency, from, receiver, message, type));
    else if (fate === ASK_LINK) this.linkDepartures.travel(from, receiver, message, type, PASS);
    else this.linkDepartures.applyFate(fate, network.drawnLatency, PASS, from, receiver, message, type);
  }

  /** Runs the receiver's handler for a delivery that is due. A message that has to wait arrives again later. */
  arrive(event: SimulationEvent): void {
    const { core } = this;
    const receiver = core.machines[event.node]!;
    const reason = this.reasonToDrop(event, receiver);
    if (reason !== null) {
      this.dropOnArrival(event, receiver, reason);
      return;
    }
    if (this.needsAdmission(event, receiver)) {
      const outcome = this.admission.admit(event, receiver);
      if (outcome === 'receiver-stopped') this.arrive(event);
      if (outcome !== 'admitted') return;
    }

    const from = event.from as NodeId;
    const message = event.message!;
    const type = event.type!;
    core.count(event, type.hash);
    core.feeds.onDeliver(from, receiver.id, message, type.name);
    const { identities } = core;
    const received = receiver.copies ? this.copyForReceiver(from, receiver, message) : message;
    this.executor.receive(receiver, type, identities === null ? from : identities[from]!, received);
  }

  /** Whether any step of `Admission.admit` can apply to this message. */
  private needsAdmission(event: SimulationEvent, receiver: Machine): boolean {
    const mayWaitForLink = this.network.hasBlockedOrFifoLinks || this.usesConnections;
    const mayWaitForReceiver = receiver.pauseHolds > 0 || receiver.eventLoop !== null;
    return mayWaitForLink || mayWaitForReceiver || event.type!.onArriving !== null;
  }

  // --- Messages that are dropped on arrival ---

  private reasonToDrop(event: SimulationEvent, receiver: Machine): DropReason | null {
    // This comes first, because a drop for any other reason would break the next connection too.
    if (this.usesConnections && this.fifoLinks.isFromBrokenConnection(event)) return 'connection-lost';
    if (receiver.process === null || receiver.hasExited) return 'down';
    // A message that has waited in its receiver has already crossed the link, so only a crash can lose it.
    if (event.receivedBy !== 0) return event.receivedBy === receiver.incarnation ? null : 'down';
    if (event.lost) return event.lost;
    // A receiver that was down for the first bytes of a packet cannot use the rest.
    if (event.wireUs > 0 && this.core.time - event.wireUs < receiver.startedUs) return 'down';
    // A node's message to itself does not survive a restart.
    if (event.from === event.node) return event.incarnation === receiver.incarnation ? null : 'connection-lost';
    return this.network.hasBlockedOrFifoLinks ? this.reasonOnLink(event, receiver) : null;
  }

  /** A link drops the messages in flight if it is blocked, and a FIFO link also if the receiver has restarted. */
  private reasonOnLink(event: SimulationEvent, receiver: Machine): DropReason | null {
    const link = this.network.touched(event.from, event.node);
    if (link === undefined) return null;
    if (link.blocks > 0) return 'blocked';
    // With connections, a restart is a break, which `reasonToDrop` has already looked for.
    if (!link.fifo || this.usesConnections) return null;
    return event.incarnation === receiver.incarnation ? null : 'connection-lost';
  }

  /** If the receiver was killed and its host is reachable, the sender also gets a connection reset. */
  private dropOnArrival(event: SimulationEvent, receiver: Machine, reason: DropReason): void {
    const from = event.from as NodeId;
    this.core.feeds.onDrop(from, receiver.id, event.message!, reason);
    if (receiver.refusesConnections && !event.lost && this.reasonOnLink(event, receiver) !== 'blocked')
      this.executor.refuse(receiver, from, event.message!);
  }

  // --- Copies, which keep two nodes from sharing an object ---

  private copyForReceiver(from: NodeId, receiver: Machine, message: Message): Message {
    return this.isHandedOver(from) ? message : receiver.host!.isolated(message);
  }

  /** @internal A receiver may modify a message that it was handed, so a second delivery needs its own copy. */
  copyForDuplicate(from: NodeId, message: Message): Message {
    return this.isHandedOver(from) ? copyOf(message, SILENT) : message;
  }

  private isHandedOver(from: NodeId): boolean {
    return this.handsOver && this.core.machines[from]!.copies;
  }

  // --- Queries for the outbox ---

  /** Whether `leave` would drop this message and keep no reference to it, so that it needs no copy. */
  discards(from: NodeId, to: NodeId, message: Message): boolean {
    const { core, network } = this;
    if (!network.hasBlockedOrFifoLinks || !this.handsOver || core.inspects || from === to) return false;
    const isBlocked = (network.touched(from, to)?.blocks ?? 0) > 0;
    // An interceptor may heal the link.
    return isBlocked && this.types.of(message.type).onLeaving === null;
  }

  isConnection(from: number, to: number): boolean {
    return this.fifoLinks.isConnection(from, to);
  }
}
