import type { Microseconds } from '../message.js';
import type { SimulationEvent } from './event.js';

/** Pending events, in order of (time, sequence). */
export interface EventQueue {
  readonly size: number;
  /** So many events wait that another kind of queue would be faster. */
  readonly isCrowded: boolean;
  push(event: SimulationEvent): void;
  /** Takes the first event out; undefined when none is due by `until`. */
  pop(until?: Microseconds): SimulationEvent | undefined;
}

/** With more events than this pending, a wheel is faster than a list (see bench/README.md). */
const MANY = 50;

/**
 * A list in order. Most of what is scheduled is due before most of what waits (messages overtake timers), so its place is
 * found after a few steps: with the few dozen events that a cluster of replicas keeps pending, nothing is as fast.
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

/** The order of events: by time, then by sequence. */
export function isBefore(a: SimulationEvent, b: SimulationEvent): boolean {
  return a.time < b.time || (a.time === b.time && a.sequence < b.sequence);
}
