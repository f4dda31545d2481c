import type { Microseconds } from '../message.ts';

/**
 * A node's clock. Monotonic local time runs at its own rate and never jumps. The wall clock is local time plus an
 * offset, and can jump. The difference matters for leases.
 */
export class NodeClock {
  /** Local microseconds per microsecond of virtual time. */
  rate: number;
  /** The sum of all drifts, as a fraction of the true rate. */
  private drift: number;
  /** Wall clock minus local time. */
  offset: Microseconds;
  private anchorTime: Microseconds = 0;
  private anchorLocal: Microseconds = 0;

  constructor(drift: number, offset: Microseconds) {
    this.drift = drift;
    this.rate = rateOf(drift);
    this.offset = offset;
  }

  /** Returns the local time at a given virtual time, which must not precede the last rate change. */
  localAt(time: Microseconds): Microseconds {
    if (this.rate === 1) return this.anchorLocal + (time - this.anchorTime);
    // Floating-point error can leave the product just below an integer, which would fire a timer early.
    return this.anchorLocal + Math.floor((time - this.anchorTime) * this.rate + ROUNDING);
  }

  /** Converts a local delay to virtual time, rounding up so that the local clock advances by at least the delay. */
  virtualDelay(localDelay: Microseconds): Microseconds {
    return this.rate === 1 ? localDelay : Math.ceil(localDelay / this.rate);
  }

  /** Moves local time and the wall clock. Only the start of a run may do so, because local time never jumps. */
  shift(byUs: Microseconds): void {
    this.anchorLocal += byUs;
  }

  /** Makes local time 0 at a given virtual time, without changing the wall clock. */
  zeroAt(time: Microseconds): void {
    this.offset += this.localAt(time);
    this.anchorLocal = 0;
    this.anchorTime = time;
  }

  /** Changes the clock rate by the fraction `by`, starting at `time`. Drifts are cumulative. */
  addDrift(time: Microseconds, by: number): void {
    this.anchorLocal = this.localAt(time);
    this.anchorTime = time;
    this.drift += by;
    this.rate = rateOf(this.drift);
  }
}

/**
 * The rounding tolerance in microseconds. The tolerance is larger than the floating-point error that accumulates in a
 * run of several minutes, but too small for a node to observe.
 */
const ROUNDING = 1e-6;

/** The minimum clock rate, which prevents accumulated drift from stopping or reversing a clock. */
const SLOWEST = 0.01;

function rateOf(drift: number): number {
  return Math.max(SLOWEST, 1 + drift);
}
