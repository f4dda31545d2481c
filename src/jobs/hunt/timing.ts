import type { Microseconds } from '../../sim/message.js';
import type { Draws } from '../../sim/random/draws.js';
import { inUs } from './random-options.js';

/** Formats durations and rates that are given in multiples of the protocol's timeout. */
export class Timing {
  readonly timeoutUs: Microseconds;
  private readonly draws: Draws;

  constructor(draws: Draws, timeoutUs: Microseconds) {
    this.draws = draws;
    this.timeoutUs = timeoutUs;
  }

  /** Rounds to three significant digits, so that findings are easy to read. */
  us(timeouts: number): Microseconds {
    return Math.max(1, Math.round(Number((timeouts * this.timeoutUs).toPrecision(3))));
  }

  exactly(timeouts: number): string {
    return timeouts === 0 ? '0s' : inUs(this.us(timeouts));
  }

  /** One duration, drawn from a log-uniform distribution. */
  random(low: number, high: number): string {
    return this.exactly(this.draws.logBetween(low, high));
  }

  /** A range, from which each fault or message draws its own duration. */
  range(low: number, high: number): string {
    return `${this.exactly(low)}..${this.exactly(high)}`;
  }

  /** A random rate between `low` and `high` events per timeout. */
  rate(low: number, high: number): string {
    const perSecond = (this.draws.logBetween(low, high) * 1_000_000) / this.timeoutUs;
    return perSecond >= 3 ? `${Math.round(perSecond)}/s` : `${Math.ceil(perSecond * 3600)}/h`;
  }
}
