import { NOTHING, type ObjectHistory } from '../object-history.ts';
import type { Transitions } from '../transitions.ts';
import type { Layout } from './layout.ts';
import { type QueueOrder, queueOrder } from './queue-order.ts';

/**
 * The operations that are currently in flight and will eventually return. Each operation occupies a slot until it
 * returns.
 */
export class OpenOperations {
  /** The operation in each slot. */
  readonly operation: Int32Array;
  readonly kind: Int32Array;
  /** The slot of each open operation. */
  readonly slotOf: Int32Array;
  /** The bitmap of slots that hold read-only operations. */
  readonly readers: Int32Array;
  /** The bitmap of slots that hold writes, which is the union of `overwriters` and `bound`. */
  readonly writers: Int32Array;
  /** The bitmap of writes that ignore the current state. */
  readonly overwriters: Int32Array;
  /** The bitmap of writes that depend on the current state. */
  readonly bound: Int32Array;
  private readonly transitions: Transitions;
  private readonly history: ObjectHistory;
  private readonly slotWords: number;
  private readonly queueOrder: QueueOrder | null;
  /** The most recently invoked operation. */
  private latest = NOTHING;
  /**
   * For each slot, a bitmap of the identical operations that return earlier than the operation in that slot. Those
   * earlier operations can always be linearized first.
   */
  private readonly earlier: Int32Array;

  constructor(history: ObjectHistory, transitions: Transitions, { slotWords }: Layout) {
    const slots = slotWords * 32;
    this.history = history;
    this.transitions = transitions;
    this.slotWords = slotWords;
    this.queueOrder = queueOrder(history, transitions);
    this.operation = new Int32Array(slots);
    this.kind = new Int32Array(slots);
    this.slotOf = new Int32Array(history.operations);
    this.readers = new Int32Array(slotWords);
    this.writers = new Int32Array(slotWords);
    this.overwriters = new Int32Array(slotWords);
    this.bound = new Int32Array(slotWords);
    this.earlier = new Int32Array(slots * slotWords);
  }

  open(operation: number): void {
    this.latest = operation;
    const slot = this.freeSlot();
    const word = slot >> 5;
    const bit = 1 << (slot & 31);
    const kind = this.history.kind[operation]!;
    this.operation[slot] = operation;
    this.kind[slot] = kind;
    this.slotOf[operation] = slot;
    if (this.transitions.preserves[kind] === 1) {
      this.readers[word]! |= bit;
      return;
    }
    this.writers[word]! |= bit;
    if (this.transitions.overwrites[kind] === 1) this.overwriters[word]! |= bit;
    else this.bound[word]! |= bit;
    this.meetTwins(slot);
  }

  /**
   * If the slot holds an overwriting operation, prevents that operation from being treated as hidden (see Frontier) and
   * returns true.
   */
  bind(slot: number): boolean {
    const word = slot >> 5;
    const bit = 1 << (slot & 31);
    if ((this.overwriters[word]! & bit) === 0) return false;
    this.overwriters[word]! &= ~bit;
    this.bound[word]! |= bit;
    return true;
  }

  close(slot: number): void {
    const word = slot >> 5;
    const others = ~(1 << (slot & 31));
    this.readers[word]! &= others;
    this.bound[word]! &= others;
    this.overwriters[word]! &= others;
    if ((this.writers[word]! & ~others) === 0) return;
    this.writers[word]! &= others;
    for (let other = 0; other < this.operation.length; other++) this.earlier[other * this.slotWords + word]! &= others;
  }

  /**
   * Returns true if another operation must precede this one but is not yet linearized in the configuration at
   * `words[at]`.
   */
  mustWait(slot: number, words: Int32Array, at: number): boolean {
    const isDue = (before: number) => before > this.latest || this.isOpenAndNotDone(before, words, at);
    if (this.queueOrder?.some(this.operation[slot]!, isDue)) return true;
    for (let word = 0; word < this.slotWords; word++) {
      if ((this.earlier[slot * this.slotWords + word]! & ~words[at + 1 + word]!) !== 0) return true;
    }
    return false;
  }

  private isOpenAndNotDone(operation: number, words: Int32Array, at: number): boolean {
    const slot = this.slotOf[operation]!;
    const word = slot >> 5;
    const bit = 1 << (slot & 31);
    return (
      this.operation[slot] === operation && (this.writers[word]! & bit) !== 0 && (words[at + 1 + word]! & bit) === 0
    );
  }

  private meetTwins(slot: number): void {
    const { history, kind, operation, slotWords } = this;
    this.earlier.fill(0, slot * slotWords, (slot + 1) * slotWords);
    for (let word = 0; word < slotWords; word++) {
      for (let rest = this.writers[word]!; rest !== 0; rest &= rest - 1) {
        const other = word * 32 + 31 - Math.clz32(rest & -rest);
        if (other === slot || kind[other] !== kind[slot]) continue;
        const otherFirst = history.returnAt[operation[other]!]! < history.returnAt[operation[slot]!]!;
        const [first, second] = otherFirst ? [other, slot] : [slot, other];
        this.earlier[second * slotWords + (first >> 5)]! |= 1 << (first & 31);
      }
    }
  }

  private freeSlot(): number {
    let word = 0;
    while ((this.readers[word]! | this.writers[word]!) === -1) word++;
    const free = ~(this.readers[word]! | this.writers[word]!);
    return word * 32 + 31 - Math.clz32(free & -free);
  }
}
