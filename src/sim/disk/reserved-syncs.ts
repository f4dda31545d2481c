import { Fifo, type Linked } from '../events/fifo.js';
import type { Microseconds } from '../message.js';

export interface ReservedSync extends Linked<ReservedSync> {
  /** The number of the last write that the sync covers. */
  readonly write: number;
  readonly durationUs: Microseconds;
}

/** The blocking syncs that a process has run ahead of, and that its disk has not started yet. */
export class ReservedSyncs {
  totalUs: Microseconds = 0;
  private readonly queue = new Fifo<ReservedSync>();

  add(write: number, durationUs: Microseconds): void {
    this.queue.push({ write, durationUs, next: null });
    this.totalUs += durationUs;
  }

  /** Removes and returns the oldest sync, if there is one. */
  takeNext(): ReservedSync | null {
    if (this.queue.first === null) return null;
    const sync = this.queue.shift();
    this.totalUs -= sync.durationUs;
    return sync;
  }

  /** Removes all syncs, and returns one that stands for them. */
  takeMerged(): ReservedSync | null {
    const durationUs = this.totalUs;
    const last = this.queue.drain().at(-1);
    this.totalUs = 0;
    return last === undefined ? null : { write: Number.POSITIVE_INFINITY, durationUs, next: null };
  }
}
