import type { Microseconds } from '../../../core/sim/message.ts';
import { NodeClock } from '../../../core/sim/time/clock.ts';

/** A clock that only the explorer advances. The clock also records how its node uses it. */
export class SteppedClock extends NodeClock {
  time: Microseconds;
  /** The delays of the timers that were set since the last call to `takeDelays`. */
  private delays = '';
  private reads = 0;

  constructor(time: Microseconds) {
    super(0, 0);
    this.time = time;
  }

  /** Whether the node has called `now()` or `wallClock()`. */
  get wasRead(): boolean {
    return this.reads > 0;
  }

  takeDelays(): string {
    const { delays } = this;
    this.delays = '';
    return delays;
  }

  override localAt(): Microseconds {
    this.reads += 1;
    return this.time;
  }

  override virtualDelay(localDelay: Microseconds): Microseconds {
    // The engine reads the clock once for each timer that it sets. Subtract that read, because the node did not make
    // it.
    this.reads -= 1;
    this.delays += `${localDelay},`;
    return localDelay;
  }
}
