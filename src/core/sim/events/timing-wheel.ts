import { BinaryHeap } from './binary-heap.ts';
import type { SimulationEvent } from './event.ts';
import { type EventQueue, isBefore } from './event-queue.ts';

/**
 * The number of slots per wheel. A near slot spans one microsecond, and a far slot spans one turn of the near wheel.
 */
const SLOTS = 4096;
const WORDS = SLOTS / 32;

/**
 * One wheel: a list of events per slot, plus a bitmap of occupied slots. Each list is circular and only its tail is
 * stored, so the head is the tail's `next`. Storing the head too would double the cost, because of V8's write barrier
 * for young objects in old arrays. A list is sorted only if its events are added with `insert`.
 */
class Ring {
  size = 0;
  private readonly last = new Array<SimulationEvent | null>(SLOTS).fill(null);
  /** A two-level bitmap: `bits` has one bit per occupied slot, and `words` has one bit per nonzero word of `bits`. */
  private readonly bits = new Int32Array(WORDS);
  private readonly words = new Int32Array(WORDS / 32);
  /** The event most recently inserted in the middle of a list. */
  private recent: SimulationEvent | null = null;

  /** Returns the first event of a nonempty slot. */
  first(slot: number): SimulationEvent {
    return this.last[slot]!.next!;
  }

  holds(slot: number): boolean {
    return this.last[slot] !== null;
  }

  /** Adds an event at the end of a slot's list. */
  append(slot: number, event: SimulationEvent): void {
    const last = this.last[slot]!;
    this.size += 1;
    this.last[slot] = event;
    if (last !== null) {
      event.next = last.next;
      last.next = event;
      return;
    }
    event.next = event;
    this.bits[slot >> 5]! |= 1 << (slot & 31);
    this.words[slot >> 10]! |= 1 << ((slot >> 5) & 31);
  }

  /** Inserts an event into a slot's sorted list. The new event almost always belongs at the end of the list. */
  insert(slot: number, event: SimulationEvent): void {
    const last = this.last[slot]!;
    if (last === null || isBefore(last, event)) {
      this.append(slot, event);
      return;
    }
    this.size += 1;
    // A resumed node requeues its backlog in order, ahead of other due events. Searching from the previous insertion
    // point is therefore fastest.
    const { recent } = this;
    const isBehind = recent !== null && recent.next !== null && recent.time === event.time && isBefore(recent, event);
    let before = isBehind ? recent : last;
    while (isBefore(before.next!, event)) before = before.next!;
    event.next = before.next;
    before.next = event;
    this.recent = event;
  }

  /** Removes the first event of a nonempty slot and returns true if the slot is now empty. */
  removeFirst(slot: number): boolean {
    const last = this.last[slot]!;
    const first = last.next!;
    this.size -= 1;
    last.next = first.next;
    first.next = null;
    // A timer may requeue its event, possibly in the other ring.
    if (first === this.recent) this.recent = null;
    if (first !== last) return false;
    this.last[slot] = null;
    this.bits[slot >> 5]! &= ~(1 << (slot & 31));
    if (this.bits[slot >> 5] === 0) this.words[slot >> 10]! &= ~(1 << ((slot >> 5) & 31));
    return true;
  }

  /** Returns the first occupied slot at or after `from`, or -1 if there is none. */
  next(from: number): number {
    if (from >= SLOTS) return -1;
    const word = from >> 5;
    const rest = this.bits[word]! & (-1 << (from & 31));
    if (rest !== 0) return 32 * word + lowest(rest);
    for (let at = word + 1; at < WORDS; at = 32 * (at >> 5) + 32) {
      const filled = this.words[at >> 5]! & (-1 << (at & 31));
      if (filled === 0) continue;
      const found = 32 * (at >> 5) + lowest(filled);
      return 32 * found + lowest(this.bits[found]!);
    }
    return -1;
  }
}

/** Returns the position of the lowest set bit. */
function lowest(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}

/**
 * A hierarchical timing wheel (Varghese & Lauck 1987, scheme 7) with constant-time push and pop. The near wheel covers
 * one turn of 4.096 ms and the far wheel covers the next 16.8 s. Later events are stored in a heap.
 */
export class TimingWheel implements EventQueue {
  readonly isCrowded = false;
  private readonly near = new Ring();
  private readonly far = new Ring();
  /** Events that are due after the range of the far wheel. */
  private readonly beyond = new BinaryHeap();
  /**
   * Events that are due before the near wheel's current turn. Such events arise if a caller advances the wheel by
   * peeking at the next event and then schedules an earlier event.
   */
  private readonly earlier = new BinaryHeap();
  /** The current turn of the near wheel, counted from time 0. */
  private turn = 0;
  /** The first occupied slot of the near wheel, or -1 if the wheel is empty. */
  private first = -1;

  get size(): number {
    return this.near.size + this.far.size + this.beyond.size + this.earlier.size;
  }

  push(event: SimulationEvent): void {
    const turns = Math.floor(event.time / SLOTS) - this.turn;
    if (turns === 0) this.pushNear(event);
    else if (turns < 0) this.earlier.push(event);
    else if (turns < SLOTS) this.far.append((this.turn + turns) % SLOTS, event);
    else this.beyond.push(event);
  }

  private pushNear(event: SimulationEvent): void {
    const slot = Math.floor(event.time - this.turn * SLOTS);
    this.near.insert(slot, event);
    if (this.first === -1 || slot < this.first) this.first = slot;
  }

  pop(until = Number.POSITIVE_INFINITY): SimulationEvent | undefined {
    if (this.earlier.size > 0) return this.earlier.pop(until);
    if (this.first === -1 && !this.moveOn()) return this.beyond.pop(until);
    const event = this.near.first(this.first);
    if (event.time > until) return undefined;
    if (this.near.removeFirst(this.first)) this.first = this.near.next(this.first + 1);
    return event;
  }

  /** Advances the empty near wheel to the next turn that has events. Returns false if there is no such turn. */
  private moveOn(): boolean {
    if (this.far.size > 0) {
      const here = this.turn % SLOTS;
      const slot = this.far.next(here + 1);
      this.turnTo(this.turn + (slot === -1 ? this.far.next(0) + SLOTS : slot) - here);
      return true;
    }
    const next = this.beyond.peek();
    if (next === undefined || next.time === Number.POSITIVE_INFINITY) return false;
    this.turnTo(Math.floor(next.time / SLOTS));
    return true;
  }

  private turnTo(turn: number): void {
    this.turn = turn;
    const slot = turn % SLOTS;
    while (this.far.holds(slot)) {
      const event = this.far.first(slot);
      this.far.removeFirst(slot);
      this.pushNear(event);
    }
    const end = (turn + SLOTS) * SLOTS;
    while (this.beyond.size > 0 && this.beyond.peek()!.time < end) this.push(this.beyond.pop()!);
  }
}
