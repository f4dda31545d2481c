import type { NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { ChannelMessage } from './messages.ts';

/** The state of a process's channels. Each array is indexed by peer. */
export interface Position {
  readonly sent: readonly number[];
  readonly received: readonly number[];
  /** Unacknowledged messages, which may need to be retransmitted. */
  readonly unconfirmed: readonly (readonly ChannelMessage[])[];
}

/**
 * Implements the reliable FIFO channels that Chandy & Lamport assume. Messages are numbered, retransmitted until
 * acknowledged, and delivered in order.
 */
export class Channels {
  private readonly host: Host;
  private epoch = 0;
  private sent: number[];
  private received: number[];
  private unconfirmed: ChannelMessage[][];
  /** Messages that have arrived but have not been delivered, keyed by sender and sequence number. */
  private readonly waiting: Map<number, ChannelMessage>[];

  constructor(host: Host) {
    this.host = host;
    this.sent = host.nodes.map(() => 0);
    this.received = host.nodes.map(() => 0);
    this.unconfirmed = host.nodes.map(() => []);
    this.waiting = host.nodes.map(() => new Map());
  }

  get position(): Position {
    return {
      sent: [...this.sent],
      received: [...this.received],
      unconfirmed: this.unconfirmed.map((messages) => [...messages]),
    };
  }

  /** Restores the channel state from a checkpoint and discards buffered messages from other epochs. */
  reset(epoch: number, { sent, received, unconfirmed }: Position): void {
    this.epoch = epoch;
    this.sent = [...sent];
    this.received = [...received];
    this.unconfirmed = unconfirmed.map((messages) => messages.map((message) => ({ ...message, epoch })));
    for (const messages of this.waiting) messages.clear();
  }

  /** Returns the sequence number for the next message to `to`. */
  nextNumber(to: NodeId): number {
    return this.sent[to]! + 1;
  }

  send(to: NodeId, message: ChannelMessage): void {
    this.sent[to] = message.number;
    this.unconfirmed[to]!.push(message);
    this.host.send(to, message);
  }

  /** Buffers a message, which may be out of order or duplicated. */
  keep(from: NodeId, message: ChannelMessage): void {
    if (message.number > this.received[from]!) this.waiting[from]!.set(message.number, message);
  }

  /** Returns the next message in a channel, or undefined if it has not arrived yet. */
  next(from: NodeId): ChannelMessage | undefined {
    return this.waiting[from]!.get(this.received[from]! + 1);
  }

  taken(from: NodeId): void {
    this.received[from]! += 1;
    this.waiting[from]!.delete(this.received[from]!);
  }

  confirm(from: NodeId): void {
    this.host.send(from, { type: 'Confirm', epoch: this.epoch, upTo: this.received[from]! } as never);
  }

  confirmed(to: NodeId, upTo: number): void {
    // The messages are in order. A stalled channel has thousands, and gets a confirmation for each retransmission.
    const messages = this.unconfirmed[to]!;
    while (messages.length > 0 && messages[0]!.number <= upTo) messages.shift();
  }

  get isConfirmed(): boolean {
    return this.unconfirmed.every((messages) => messages.length === 0);
  }

  sendAgain(): void {
    this.unconfirmed.forEach((messages, to) => {
      for (const message of messages) this.host.send(to as NodeId, message);
    });
  }
}
