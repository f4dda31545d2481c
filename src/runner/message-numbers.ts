import type { Message } from '../sim/message.js';

/** Nearly every message arrives before so many more have left for the same receiver. */
const RECENT = 32;

/** The numbers under which messages left for one receiver: who is told of an arrival can look up which it was. */
export class MessageNumbers {
  /** In the order in which they left. */
  private messages: Message[] = [];
  private numbers: number[] = [];
  /** Those before them. A table of objects costs more than the rest of a row, so it is filled only when one is late. */
  private readonly earlier = new Map<Message, number>();

  add(message: Message, number: number): void {
    this.messages.push(message);
    this.numbers.push(number);
  }

  /** The last number, where the same message left several times. */
  of(message: Message): number | undefined {
    const { messages } = this;
    for (let index = messages.length - 1; index >= Math.max(0, messages.length - RECENT); index -= 1) {
      if (messages[index] === message) return this.numbers[index];
    }
    this.file();
    return this.earlier.get(message);
  }

  forgetBefore(oldest: number): void {
    this.file();
    for (const [message, number] of this.earlier) if (number < oldest) this.earlier.delete(message);
  }

  private file(): void {
    for (const [index, message] of this.messages.entries()) this.earlier.set(message, this.numbers[index]!);
    this.messages = [];
    this.numbers = [];
  }
}
