import type { SimulationEvent } from './event.ts';
import { type EventQueue, isBefore } from './event-queue.ts';

/** A binary heap, used for large sets of events that are rarely accessed. */
export class BinaryHeap implements EventQueue {
  readonly isCrowded = false;
  private readonly heap: SimulationEvent[] = [];

  get size(): number {
    return this.heap.length;
  }

  /** Returns the first event without removing it. */
  peek(): SimulationEvent | undefined {
    return this.heap[0];
  }

  push(event: SimulationEvent): void {
    const heap = this.heap;
    let hole = heap.length;
    heap.push(event);
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = heap[parent]!;
      if (isBefore(above, event)) break;
      heap[hole] = above;
      hole = parent;
    }
    heap[hole] = event;
  }

  pop(until = Number.POSITIVE_INFINITY): SimulationEvent | undefined {
    const heap = this.heap;
    const first = heap[0];
    if (first === undefined || first.time > until) return undefined;
    const last = heap.pop()!;
    const size = heap.length;
    if (size === 0) return last;
    let hole = 0;
    for (;;) {
      let child = 2 * hole + 1;
      if (child >= size) break;
      if (child + 1 < size && isBefore(heap[child + 1]!, heap[child]!)) child += 1;
      const below = heap[child]!;
      if (isBefore(last, below)) break;
      heap[hole] = below;
      hole = child;
    }
    heap[hole] = last;
    return first;
  }
}
