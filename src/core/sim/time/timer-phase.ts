// The nodes of a real cluster do not start together, so their periodic timers are not in step with each other or with a
// fault. A seed therefore draws a phase for each server.

import type { Microseconds } from '../message.ts';
import type { Distribution } from '../random/distribution.ts';
import { randomStream } from '../random/random.ts';
import type { NodeClock } from './clock.ts';

/** How the periodic timers of a server get their phase. */
export interface TimerPhase {
  /**
   * What the timers count from. With `start`, the server starts before time 0. With `epoch`, the timers expire at
   * multiples of their period on a clock, so that clock is moved. With `program`, the node's host starts its program early.
   */
  readonly origin: 'start' | 'epoch' | 'program';
  /** How long before time 0 the origin lies. */
  readonly lead: Distribution;
  /** The period of each periodic timer, by name. Without this list, all timers count from the origin. */
  readonly periods?: ReadonlyMap<string, Microseconds>;
  /** Set if all servers draw the same lead, so that their timers stay in step with each other. */
  readonly isShared?: boolean;
}

/** The phase of a server in one seed. */
export interface DrawnPhase extends Pick<TimerPhase, 'periods'> {
  readonly leadUs: Microseconds;
}

export function drawLead({ lead, isShared }: TimerPhase, seed: string, server: string): Microseconds {
  return lead.quantile(randomStream(seed, isShared ? 'phase' : `phase ${server}`)());
}

/** Moves a server's clock. All wall clocks go back by the same time, so they stay synchronised and their first period is still ahead. */
export function shiftClock(clock: NodeClock, phase: TimerPhase, seed: string, server: string): void {
  const sharedUs = drawLead({ ...phase, isShared: true }, seed, server) - phase.lead.max;
  const ownUs = drawLead(phase, seed, server);
  clock.shift(sharedUs + ownUs);
  clock.offset -= ownUs;
}
