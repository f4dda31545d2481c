import type { Microseconds } from '../sim/message.js';
import type { Statistics, Unit } from './statistics/statistics.js';

/** The data from a sweep that is needed to detect misleading metrics. */
export interface MeasuredSweep {
  readonly bounds: readonly {
    readonly metric: string;
    readonly atMost: number | null;
    readonly atLeast: number | null;
  }[];
  readonly fired: Iterable<{ entry: string; firstUs: Microseconds; lastUs: Microseconds; seeds: number }>;
  readonly isDetector: boolean;
  /** Summarises a metric over all faults, or over those of one fault entry. */
  statistics(metric: string, unit: Unit, entry?: string): Statistics;
}

interface Remark {
  readonly severity: 'warning' | 'note';
  readonly message: string;
}

/**
 * The minimum number of seeds for a remark about equal samples. With fewer seeds, equal samples may be a coincidence.
 */
const FEWEST_SEEDS = 3;

/** Finds metrics whose values are correct, but do not mean what a reader would assume. */
export function misleadingMetrics(sweep: MeasuredSweep): readonly Remark[] {
  return [...hiddenOutage(sweep), ...inStepWithTimer(sweep)];
}

/** Blocked clients send almost nothing, so few operations fail during an outage. */
function hiddenOutage({ bounds, statistics }: MeasuredSweep): readonly Remark[] {
  if (bounds.some(({ metric }) => ['available-time', 'longest-outage', 'unavailability'].includes(metric))) return [];
  const least = bounds.find(({ metric }) => metric === 'availability')?.atLeast ?? 0;
  const operations = statistics('availability', 'share').mean ?? 0;
  const time = statistics('available-time', 'share').mean ?? 1;
  if (operations < least || time >= least) return [];
  const message = `availability counts operations and hides an outage: the service was up for only ${Math.floor(time * 1_000) / 10} % of the time. Set a bound on available-time`;
  return [{ severity: 'warning', message }];
}

/** A fault at a fixed time always falls at the same point between two heartbeats. */
function inStepWithTimer({ bounds, fired, isDetector, statistics }: MeasuredSweep): readonly Remark[] {
  const watched = ['detection-time', 'failover-time'].filter(
    (name) => isDetector || bounds.some(({ metric }) => metric === name),
  );
  return [...fired].flatMap(({ entry, firstUs, lastUs, seeds }): readonly Remark[] => {
    if (firstUs !== lastUs || seeds < FEWEST_SEEDS) return [];
    const metric = watched.find((name) => {
      const { min, max, count, censored } = statistics(name, 'ms', entry);
      return count >= seeds && censored === 0 && min === max && min !== 0;
    });
    if (metric === undefined) return [];
    const ms = Math.round(firstUs / 1_000);
    const message =
      `${entry} has the same ${metric} in every seed, probably because the fault always starts at the same point in ` +
      `a timer's period. To vary the start time, use a range such as 'at: ${ms}..${ms + 1_000}ms'`;
    // Warn only if the metric has an upper bound and no lower bound. A scenario with both bounds expects an exact
    // value, so its fixed fault time is deliberate.
    const isAtRisk = bounds.some((each) => each.metric === metric && each.atMost !== null && each.atLeast === null);
    return [{ severity: isAtRisk ? 'warning' : 'note', message }];
  });
}
