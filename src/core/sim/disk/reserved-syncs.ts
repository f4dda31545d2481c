import { Fifo, type Linked } from '../events/fifo.ts';
import type { Microseconds } from '../message.ts';

export interface ReservedSync extends Linked<ReservedSync> {
  /** The number of the last write that the sync covers. */
  readonly write: number;
  /** How long it takes on a healthy disk. */
  readonly healthyUs: Microseconds;
  /** How long it would take on the disk as that was at the reservation. */
  readonly expectedUs: Microseconds;
}

/** The blocking syncs that a process has run ahead of, and that its disk has not started yet. */
export class ReservedSyncs {
  /** The sum of their expected durations. */
  totalUs: Microseconds = 0;
  private readonly queue = new Fifo<ReservedSync>();

  add(write: number, healthyUs: Microseconds, expectedUs: Microseconds): void {
    this.queue.push({ write, healthyUs, expectedUs, next: null });
    this.totalUs += expectedUs;
  }

  /** Removes and returns the oldest sync, if there is one. */
  takeNext(): ReservedSync | null {
    if (this.queue.first === null) return null;
    const sync = this.queue.shift();
    this.totalUs -= sync.expectedUs;
    return sync;
  }
}
