// A seed of real servers takes CPU seconds. Its work is limited by counts, so that it is the same on every machine.
import type { Document } from '../../../../core/scenario/index.ts';
import type { Draws } from '../../../../core/sim/random/draws.ts';
import { faultOfEntry, isScripted } from '../fault-entries.ts';
import type { PatternContext } from '../pattern.ts';
import type { Profile } from '../profile.ts';

/** What the fault phase of one seed may spend. */
export interface Budget {
  /** The number of events, at the rate that the probe counted. */
  readonly events: number;
  /** How often recurring faults may stop a server. */
  readonly stops: number;
}

const USUAL: Budget = { events: 30_000, stops: 12 };
/** Some bugs need a long sequence of faults. */
const LARGE: Budget = { events: 90_000, stops: 36 };
const LARGE_FRACTION = 0.125;
/** However costly a cluster is, it gets this many timeouts, which suffice for a failover and a second fault. */
const SHORTEST = 6;
const LEAST_FIRINGS = 2;

export function randomBudget(draws: Draws): Budget {
  return draws.chance(LARGE_FRACTION) ? LARGE : USUAL;
}

/** Returns the greatest length of the fault phase, in timeouts. */
export function affordableLength({ events }: Budget, { programs, timeoutUs }: Profile): number {
  const eventsPerTimeout = (programs!.eventsPerSecond * timeoutUs) / 1_000_000;
  return events / Math.min(eventsPerTimeout, USUAL.events / SHORTEST);
}

/**
 * Shares the stops among the recurring entries, and spreads them over the fault phase. A server connects and writes
 * while it starts, so each restart could otherwise trigger the next crash.
 */
export function withCooldowns(
  entries: readonly Document[],
  { stops }: Budget,
  { time, until, replicas }: PatternContext,
): readonly Document[] {
  const stopping = entries.filter((entry) => !isScripted(entry) && faultOfEntry(entry).disables);
  return entries.map((entry) => {
    if (!stopping.includes(entry)) return entry;
    const servers = ['all', 'majority'].includes(entry[faultOfEntry(entry).verb] as string) ? replicas.length : 1;
    const firings = Math.max(LEAST_FIRINGS, stops / stopping.length / servers);
    return { ...entry, cooldown: time.exactly(until / firings) };
  });
}
