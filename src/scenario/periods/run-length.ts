// A run in which a periodic timer hardly fires says nothing about what that timer does.

import type { Microseconds } from '../../sim/message.js';
import { usualUs } from '../phases.js';
import type { Scenario } from '../scenario.js';
import { isProbed, longestPeriodOf } from './periods.js';

/** An hourly compaction beside heartbeats every 50 ms must not make each seed last for hours. A detector has no faster work. */
const LONGEST_US = 600_000_000;

/** The longest period of each variant whose nodes are a user's classes, by its label. A file without variants has ''. */
export type ProbedPeriods = Readonly<Record<string, Microseconds>>;

/** Whether only running the user's nodes can tell how long the default run is. */
export function needsProbe(scenario: Scenario): boolean {
  return coversPeriods(scenario) && isProbed(scenario);
}

/**
 * Returns the least length of the fault phase, or null if the usual one covers enough periods.
 *
 * @param probed if it is given, no node is run
 */
export function lengthForPeriods(scenario: Scenario, probed: ProbedPeriods | undefined): Microseconds | null {
  if (!coversPeriods(scenario)) return null;
  const isGiven = probed !== undefined && isProbed(scenario);
  const periodUs = isGiven ? (probed[scenario.variant ?? ''] ?? 0) : periodOrZero(scenario);
  const limitUs = scenario.protocol.isDetector ? Number.POSITIVE_INFINITY : LONGEST_US;
  const lengthUs = Math.min(Math.ceil(scenario.run.periods! * periodUs), limitUs);
  return lengthUs > usualUs('for') ? lengthUs : null;
}

function coversPeriods({ run, steps }: Scenario): boolean {
  return Boolean(run.periods) && steps === undefined;
}

function periodOrZero(scenario: Scenario): Microseconds {
  try {
    return longestPeriodOf(scenario);
  } catch {
    // The loader never throws. A seed that meets the same exception reports it.
    return 0;
  }
}
