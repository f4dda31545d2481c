import type { Message, Microseconds, NodeId } from '../sim/message.ts';
import type { Host } from '../sim/node.ts';

/** A message with a number assigned by the sender, which the response echoes. */
export type Numbered<Sent extends Message> = Sent & { readonly number: number };

/**
 * Retransmits messages until they are acknowledged. The node sends through `send`, passes the number of each response
 * to `answered`, and calls `sendAgain` from `onRetryTimeout`.
 *
 *     unanswered = new Retransmitter(this.host, 'Retry', this.options.retry);
 */
export class Retransmitter<Sent extends Message = Message> {
  private readonly host: Host;
  private readonly timer: string;
  private readonly patience: Microseconds;
  private readonly open = new Map<number, { readonly to: NodeId; readonly message: Numbered<Sent> }>();
  private latest = 0;

  constructor(host: Host, timer: string, patience: Microseconds) {
    this.host = host;
    this.timer = timer;
    this.patience = patience;
  }

  /** The number of unacknowledged messages. */
  get size(): number {
    return this.open.size;
  }

  /** Sends a message with a unique `number` and returns that number. */
  send(to: NodeId, message: Sent): number {
    // Message numbers are derived from the clock so that they keep increasing across restarts. Responses to an earlier
    // incarnation may still be in flight.
    this.latest = Math.max(this.latest + 1, this.host.now());
    const numbered = { ...message, number: this.latest };
    if (this.open.size === 0) this.host.setTimer(this.timer, this.patience);
    this.open.set(this.latest, { to, message: numbered });
    this.host.send(to, numbered);
    return this.latest;
  }

  /** Records a response and returns the original message, or undefined if it was already acknowledged or abandoned. */
  answered(number: number): Numbered<Sent> | undefined {
    const found = this.open.get(number);
    this.open.delete(number);
    if (this.open.size === 0) this.host.cancelTimer(this.timer);
    return found?.message;
  }

  sendAgain(): void {
    for (const { to, message } of this.open.values()) this.host.send(to, message);
    if (this.open.size > 0) this.host.setTimer(this.timer, this.patience);
  }

  /** Abandons all unacknowledged messages. */
  giveUp(): void {
    this.open.clear();
    this.host.cancelTimer(this.timer);
  }
}
