import type { Message } from '../../sim/message.ts';

/**
 * The number of recent messages to keep. Almost every message is delivered before this many newer messages are sent to
 * the same receiver.
 */
const RECENT = 32;

/** The IDs of the messages sent to one receiver, so that a delivery can be matched to its send. */
export class MessageNumbers {
  /** Recent messages, in send order. */
  private messages: Message[] = [];
  private numbers: number[] = [];
  /**
   * The IDs of older messages. Updating a map costs more than all the other work of recording a trace row, so the map
   * is filled only when a message is delivered late.
   */
  private readonly earlier = new Map<Message, number>();

  add(message: Message, number: number): void {
    this.messages.push(message);
    this.numbers.push(number);
  }

  /** Returns the ID of a message, or its latest ID if it was sent several times. */
  of(message: Message): number | undefined {
    const { messages } = this;
    for (let index = messages.length - 1; index >= Math.max(0, messages.length - RECENT); index -= 1) {
      if (messages[index] === message) return this.numbers[index];
    }
    this.archive();
    return this.earlier.get(message);
  }

  forgetBefore(oldest: number): void {
    this.archive();
    for (const [message, number] of this.earlier) if (number < oldest) this.earlier.delete(message);
  }

  private archive(): void {
    for (const [index, message] of this.messages.entries()) this.earlier.set(message, this.numbers[index]!);
    this.messages = [];
    this.numbers = [];
  }
}
