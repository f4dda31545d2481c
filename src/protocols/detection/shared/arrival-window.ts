import type { Microseconds } from '../../../core/sim/message.ts';
import { exponential, normalQuantile } from '../../../core/sim/random/exact-math.ts';

/** Precedes every send time, including those of a node that starts before time 0. */
const NONE_SENT = Number.MIN_SAFE_INTEGER;

/** A ring buffer of the latest heartbeat intervals from one sender, stored as plain data. Times are in microseconds. */
export interface ArrivalWindow {
  /** The arrival time of the last heartbeat, or the start time if none has arrived. */
  lastUs: Microseconds;
  /** The send time of the newest heartbeat on the sender's clock, or `NONE_SENT` if none has arrived. */
  newestUs: Microseconds;
  /** True if the next heartbeat ends an interval. The wait for the first heartbeat is not counted as one. */
  heard: boolean;
  /**
   * The intervals, stored as offsets from `expectedUs`. The offsets are small, so their sums have no rounding error.
   */
  readonly deviations: number[];
  /** The index of the next slot to overwrite. */
  next: number;
  sum: number;
  squares: number;
  /** The initial estimate of the interval. */
  readonly expectedUs: Microseconds;
}

/** Creates a window. As in Akka, it is seeded with two samples on either side of the expected interval. */
export function openWindow(nowUs: Microseconds, expectedUs: Microseconds, size: number): ArrivalWindow {
  const window = {
    lastUs: nowUs,
    newestUs: NONE_SENT,
    heard: false,
    deviations: [],
    next: 0,
    sum: 0,
    squares: 0,
    expectedUs,
  };
  const guess = Math.floor(expectedUs / 4);
  addInterval(window, expectedUs - guess, size);
  addInterval(window, expectedUs + guess, size);
  return window;
}

/** Adds an interval, replacing the oldest one if the window is full. */
export function addInterval(window: ArrivalWindow, intervalUs: Microseconds, size: number): void {
  const { deviations, next } = window;
  const deviation = intervalUs - window.expectedUs;
  const oldest = deviations[next] ?? 0;
  deviations[next] = deviation;
  window.next = (next + 1) % size;
  window.sum += deviation - oldest;
  window.squares += deviation * deviation - oldest * oldest;
}

/** Mean interval, in microseconds. */
export function meanInterval({ expectedUs, sum, deviations }: ArrivalWindow): number {
  return expectedUs + sum / deviations.length;
}

/** Standard deviation of the intervals, in microseconds. */
export function deviationOf({ sum, squares, deviations }: ArrivalWindow): number {
  const count = deviations.length;
  return Math.sqrt(Math.max(0, squares / count - (sum / count) * (sum / count)));
}

/**
 * Returns the number of standard deviations above the mean at which φ = −log10(P(later arrival)) reaches the threshold,
 * assuming normally distributed intervals (Hayashibara et al. 2004, section 4.2). For example, the result for a
 * threshold of 8 is 5.612.
 */
export function deviationsAt(threshold: number): number {
  return -normalQuantile(exponential(-threshold * Math.LN10));
}
