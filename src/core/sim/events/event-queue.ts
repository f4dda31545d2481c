import type { Microseconds } from '../message.ts';
import type { SimulationEvent } from './event.ts';

/** Pending events, ordered by time and then by sequence number. */
export interface EventQueue {
  readonly size: number;
  /** True if the queue is so long that a different implementation would be faster. */
  readonly isCrowded: boolean;
  push(event: SimulationEvent): void;
  /** Removes and returns the first event, or returns undefined if no event is due by `until`. */
  pop(until?: Microseconds): SimulationEvent | undefined;
}

/** The queue length above which a timing wheel is faster than a list (see bench/README.md). */
const MANY = 50;

/**
 * A sorted linked list. Most new events are messages, which are due before most pending timers, so an insertion takes
 * only a few steps. A list is the fastest structure for the few dozen events that are typically pending in a cluster of
 * replicas.
 */
export class SortedList implements EventQueue {
  size = 0;
  private first: SimulationEvent | null = null;

  get isCrowded(): boolean {
    return this.size > MANY;
  }

  push(event: SimulationEvent): void {
    this.size += 1;
    let before: SimulationEvent | null = null;
    let after = this.first;
    const { time } = event;
    while (after !== null && (after.time < time || (after.time === time && isBefore(after, event)))) {
      before = after;
      after = after.next;
    }
    event.next = after;
    if (before === null) this.first = event;
    else before.next = event;
  }

  pop(until = Number.POSITIVE_INFINITY): SimulationEvent | undefined {
    const { first } = this;
    if (first === null || first.time > until) return undefined;
    this.size -= 1;
    this.first = first.next;
    first.next = null;
    return first;
  }
}

/** Compares events by time and then by sequence number. */
export function isBefore(a: SimulationEvent, b: SimulationEvent): boolean {
  return a.time < b.time || (a.time === b.time && a.sequence < b.sequence);
}
