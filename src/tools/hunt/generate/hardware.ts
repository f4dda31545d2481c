import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import { decidesOnce, randomClocks, randomPercentage, survives } from './one-off-scenario.ts';
import type { Profile } from './profile.ts';
import type { Timing } from './timing.ts';

/** The syncs of one restart take at most this many timeouts, so that the server recovers before the run ends. */
const RESTART_TIMEOUTS = 10;
/** The same limit for programs with a profile, whose runs are shorter. */
const BUDGETED_RESTART_TIMEOUTS = 3;

/** Limits the time of a sync, in timeouts. PostgreSQL, for example, syncs a thousand files after a crash. */
function tolerable(sync: number, protocol: ProtocolDefinition, { restartSyncs, programs }: Profile): number {
  const timeouts = programs === undefined ? RESTART_TIMEOUTS : BUDGETED_RESTART_TIMEOUTS;
  return capabilitiesOf(protocol).runsExecutables ? Math.min(sync, timeouts / restartSyncs) : sync;
}

export interface Hardware {
  /** The sections `network`, `disk` and `clocks`. */
  readonly sections: Document;
  /** An estimate of how much longer an operation takes than in the probe, in timeouts. */
  readonly delay: number;
}

/** Chooses latencies in proportion to the protocol's timeout. Higher latencies make more protocol steps overlap. */
export function randomHardware(draws: Draws, time: Timing, protocol: ProtocolDefinition, profile: Profile): Hardware {
  const isUnreliable = survives(protocol, 'network');
  // Prefer a slow network for a protocol that makes only one decision. On a fast network, the protocol would decide
  // before most faults begin.
  const prefersSlow = isUnreliable && decidesOnce(protocol);
  // A protocol that does not tolerate link faults needs a latency well below its timeout.
  const [latency, meanLatency] = draws.weighted<readonly [unknown, number]>([
    [[time.range(0.004, 0.02), 0.012], prefersSlow ? 0.4 : 4],
    [[time.range(0.004, 0.08), 0.04], prefersSlow ? 0.3 : 3],
    [[time.range(0.004, 0.3), 0.15], isUnreliable ? 1.5 : 0],
    [[{ lognormal: { median: time.exactly(0.02), p99: time.exactly(1.2) } }, 0.06], isUnreliable ? 1 : 0],
  ]);
  const drawnSync = draws.weighted([
    [0.004, 3],
    [0.04, 3],
    [0.12, 2],
  ]);
  const longestSync = tolerable(drawnSync, protocol, profile);
  const network = {
    latency,
    ...(isUnreliable && draws.chance(prefersSlow ? 0.8 : 0.25) && { loss: randomPercentage(draws) }),
    ...(isUnreliable && draws.chance(0.3) && { duplicate: randomPercentage(draws) }),
  };
  const sections = {
    network,
    disk: { sync: time.range(longestSync / 8, longestSync) },
    ...randomClocks(draws, protocol),
  };
  return { sections, delay: 4 * meanLatency + 2 * longestSync };
}

/** Syncs that usually outlast a round trip, and that end at different times on different nodes. */
export function slowDisks(draws: Draws, time: Timing, protocol: ProtocolDefinition, profile: Profile): Hardware {
  const longestSync = tolerable(draws.logBetween(0.1, 0.3), protocol, profile);
  const sections = {
    network: { latency: time.range(0.004, 0.02) },
    disk: { sync: time.range(Math.min(0.01, longestSync / 8), longestSync) },
  };
  return { sections, delay: 0.05 + 2 * longestSync };
}

/**
 * Returns either the hardware that the probe used, or constant delays. With constant delays, only the protocol's own
 * randomness can break a tie.
 */
export function reliableHardware(draws: Draws): Hardware {
  const sections = draws.chance(0.15)
    ? { network: { latency: '3ms' }, disk: { sync: '0s' } }
    : { network: { latency: '1..5ms' } };
  return { sections, delay: 0 };
}

/** The range of the one-way latency to a far replica, in timeouts. A round trip stays well below any timeout. */
const FAR_LATENCY = [0.06, 0.1] as const;
/** How much longer an operation takes if it needs two round trips to a far replica, in timeouts. */
export const FAR_DELAY = 4 * FAR_LATENCY[1];

/** Returns the rules of `network.links` that move one replica away from the other servers. */
export function farReplicaLinks(
  draws: Draws,
  time: Timing,
  replicas: readonly string[],
  servers: readonly string[],
): readonly Document[] {
  const far = draws.pick(replicas);
  const others = servers.filter((server) => server !== far);
  const least = draws.logBetween(...FAR_LATENCY);
  const latency = time.range(least, 1.2 * least);
  return [
    { from: far, to: others, latency },
    { from: others, to: far, latency },
  ];
}
