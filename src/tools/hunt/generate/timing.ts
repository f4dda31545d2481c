import type { Microseconds } from '../../../core/sim/message.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import { inUs } from './random-options.ts';

/** Real links and disks do not become slower than they would be for a protocol with this timeout. */
const LONGEST_HARDWARE_SCALE_US = 1_000_000;
/** A client of a system with long timeouts still makes enough operations for the faults to hit some. */
const LEAST_PER_SECOND = 0.5;

/** Formats durations and rates that are given in multiples of the protocol's timeout. */
export class Timing {
  readonly timeoutUs: Microseconds;
  private readonly draws: Draws;
  private readonly isPlausible: boolean;

  /** @param isPlausible whether hardware and clients keep a realistic speed, however long the timeout is */
  constructor(draws: Draws, timeoutUs: Microseconds, isPlausible = false) {
    this.isPlausible = isPlausible;
    this.draws = draws;
    this.timeoutUs = timeoutUs;
  }

  /** The time scale of links and disks. */
  get ofHardware(): Timing {
    return this.isPlausible ? new Timing(this.draws, Math.min(this.timeoutUs, LONGEST_HARDWARE_SCALE_US)) : this;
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
    const drawn = (this.draws.logBetween(low, high) * 1_000_000) / this.timeoutUs;
    const perSecond = this.isPlausible ? Math.max(drawn, LEAST_PER_SECOND) : drawn;
    return perTime(perSecond);
  }
}

/** Formats a rate as in a scenario file. */
export function perTime(perSecond: number): string {
  return perSecond >= 3 ? `${Math.round(perSecond)}/s` : `${Math.ceil(perSecond * 3600)}/h`;
}
