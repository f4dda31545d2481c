import type { Lies } from '../byzantine.ts';
import type { Core } from '../core.ts';
import type { Message, NodeId } from '../message.ts';
import type { NameTable } from '../name-table.ts';
import type { Machine } from '../process/machine.ts';
import { type Duplicator, delivery } from './delivery.ts';
import type { LinkDepartures } from './link-departures.ts';
import { type Interception, type MessageType, ORPHANED, PASS } from './message-types.ts';

/** The steps of `Transport` at which a message rejoins the ordinary path, and the state that they share. */
interface OrdinaryPath extends Duplicator {
  readonly types: NameTable<MessageType>;
  handsOver: boolean;
  send(sender: Machine, to: NodeId, message: Message, caught: Interception): void;
  travel(from: NodeId, receiver: Machine, message: Message, type: MessageType): void;
}

/**
 * Sends the messages that strict mode inspects, a lying node rewrites or a fault intercepts, and those that have no
 * link, such as a node's messages to itself. A message passes through the methods from top to bottom.
 */
export class WatchedDepartures {
  private readonly core: Core;
  private readonly transport: OrdinaryPath;
  private readonly linkDepartures: LinkDepartures;
  private readonly lies: Lies;

  constructor(core: Core, transport: OrdinaryPath, linkDepartures: LinkDepartures, lies: Lies) {
    this.core = core;
    this.transport = transport;
    this.linkDepartures = linkDepartures;
    this.lies = lies;
  }

  /** The general form of `Transport.leave`. A lying sender may first replace or withhold the message. */
  leave(from: NodeId, to: NodeId, message: Message, type: MessageType): void {
    const { core, transport } = this;
    core.freeze?.(message);
    const rewritten = this.lies.rewrite(from, to, message);
    if (rewritten === message) {
      this.intercept(from, to, message, type);
    } else if (rewritten !== null) {
      transport.handsOver = false;
      core.freeze?.(rewritten);
      this.intercept(from, to, rewritten, transport.types.of(rewritten.type));
    }
  }

  /** Lets the interceptor, if any, decide about the message. Its fault may also crash or pause the sender. */
  private intercept(from: NodeId, to: NodeId, message: Message, type: MessageType): void {
    const { core } = this;
    if (core.hashPayloads) core.note(sending(core, from, to, message));
    const sender = core.machines[from]!;
    const { incarnation, pauseHolds } = sender;
    const caught = type.onLeaving === null ? PASS : type.onLeaving(from, to, message);
    const hasCrashed = sender.process === null || sender.doomed || sender.incarnation !== incarnation;
    const hasPaused = sender.pauseHolds > pauseHolds;
    if (type.onLeaving !== null && hasCrashed) core.tookEffect('unsent-messages-lost');
    else if (hasPaused) this.transport.send(sender, to, message, caught);
    else this.leaveAsDecided(from, to, message, type, caught);
  }

  /** Counts a message as sent, tells the listeners, and carries out the decision about it. */
  leaveAsDecided(from: NodeId, to: NodeId, message: Message, type: MessageType, caught: Interception): void {
    type.sent += 1;
    this.core.feeds.onSend(from, to, message, type.name);
    this.dropOrQueue(from, to, message, type, caught);
    type.onLeft?.(from, to, message);
  }

  private dropOrQueue(from: NodeId, to: NodeId, message: Message, type: MessageType, caught: Interception): void {
    const { core, transport } = this;
    const receiver = core.machines[to];
    if (receiver === undefined) throw new Error(noReceiver(core.machines[from]!.name, to, message));
    if (caught.isDropped) {
      core.feeds.onDrop(from, to, message, caught === ORPHANED ? 'connection-lost' : 'fault');
      return;
    }
    if (caught.extraDelay > 0) core.tookEffect('message-delayed');
    if (from === to) {
      const at = core.time + caught.extraDelay;
      core.push(delivery(at, from, receiver, message, type));
      if (caught.isDuplicated) core.push(delivery(at, from, receiver, transport.copyForDuplicate(from, message), type));
      return;
    }
    if (caught === PASS) transport.travel(from, receiver, message, type);
    else this.linkDepartures.travel(from, receiver, message, type, caught);
  }
}

function noReceiver(sender: string, to: NodeId, { type }: Message): string {
  return `${sender} sent ${type} to node ${String(to)}, which does not exist`;
}

function sending({ machines }: Core, from: NodeId, to: NodeId, message: Message): object {
  return { send: message, from: machines[from]!.name, to: machines[to]?.name ?? to };
}
