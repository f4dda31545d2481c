import { Fifo, type Linked } from '../events/fifo.ts';
import type { Message, Microseconds } from '../message.ts';

/**
 * A task that takes simulated time. The job is stored in an event's `message` field, as if it were a message from the
 * node to itself.
 */
export class Job implements Message, Linked<Job> {
  /** The name of the timeout handler that is called when the job finishes. */
  readonly type: string;
  readonly durationUs: Microseconds;
  readonly argument: unknown;
  next: Job | null = null;

  constructor(type: string, durationUs: Microseconds, argument: unknown) {
    this.type = type;
    this.durationUs = durationUs;
    this.argument = argument;
  }
}

/** The running and queued jobs of one process. */
export class Workload {
  busy = 0;
  waiting = 0;
  readonly queue = new Fifo<Job>();
}
