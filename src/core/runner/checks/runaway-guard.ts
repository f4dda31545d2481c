import { instant } from '../../base/text/quantities.ts';
import { MOST_EVENTS } from '../../scenario/size.ts';
import type { Microseconds } from '../../sim/message.ts';

/** If more than this number of events occur at one instant, virtual time is assumed to have stopped advancing. */
const EVENTS_AT_ONE_INSTANT = 200_000;
/**
 * If more than this number of events are pending, the run is assumed to be generating events without bound, which would
 * exhaust memory.
 */
const EVENTS_PENDING = 1_000_000;
/** In a large cluster, the limits are raised to allow this many simultaneous rounds of all-to-all messages. */
const ROUNDS_AT_ONCE = 4;
/** The number of events between checks of the queue length. */
const CHECK_INTERVAL = 1024;

/** The exception with which the guard ends a run. Reports show it as a plain `Error`. */
export class RunawayError extends Error {}

/**
 * Stops runs that would never finish. The guard counts events instead of measuring real time, so a run stops at the
 * same event on every machine.
 */
export class RunawayGuard {
  private readonly mostAtOnce: number;
  private readonly mostPending: number;
  private now: Microseconds = -1;
  private atThisInstant = 0;
  private inAll = 0;
  private sinceCheck = 0;

  constructor(nodes: number) {
    const rounds = ROUNDS_AT_ONCE * nodes * nodes;
    this.mostAtOnce = Math.max(EVENTS_AT_ONE_INSTANT, rounds);
    this.mostPending = Math.max(EVENTS_PENDING, rounds);
  }

  check(time: Microseconds, simulation: { readonly pending: number }): void {
    if (time !== this.now) {
      this.now = time;
      this.inAll += this.atThisInstant;
      this.atThisInstant = 0;
    }
    this.atThisInstant += 1;
    this.sinceCheck += 1;
    if (this.sinceCheck === CHECK_INTERVAL || this.atThisInstant > this.mostAtOnce || this.inAll > MOST_EVENTS)
      this.enforceLimits(time, simulation);
  }

  private enforceLimits(time: Microseconds, simulation: { readonly pending: number }): void {
    if (this.atThisInstant > this.mostAtOnce) {
      throw new RunawayError(
        `virtual time stopped advancing at ${instant(time)}: ${this.mostAtOnce} events occurred at one instant. ` +
          'Check for an endless loop of timers with a delay of 0, or of messages on links without latency.',
      );
    }
    if (this.sinceCheck === CHECK_INTERVAL) {
      this.sinceCheck = 0;
      if (simulation.pending > this.mostPending)
        throw new RunawayError(
          `${this.mostPending} events are pending at ${instant(time)}. Check for a flood of messages or timers.`,
        );
    }
    if (this.inAll > MOST_EVENTS) {
      throw new RunawayError(
        `the run reached its limit of ${MOST_EVENTS} events at ${instant(time)}. ` +
          "Check for a flood of messages or timers, or use a shorter 'run.for' or fewer nodes.",
      );
    }
  }
}
