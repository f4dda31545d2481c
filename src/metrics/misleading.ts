import { figure, share } from '../text/quantities.js';
import type { Statistics, Unit } from './statistics/statistics.js';

/** The data from a sweep that is needed to detect misleading metrics. */
export interface MeasuredSweep {
  readonly bounds: readonly {
    readonly metric: string;
    readonly atMost: number | null;
    readonly atLeast: number | null;
  }[];
  statistics(metric: string, unit: Unit): Statistics;
}

/** Finds metrics whose values are correct, but do not mean what a reader would assume. */
export function misleadingMetrics(sweep: MeasuredSweep): readonly string[] {
  return [...hiddenOutage(sweep), ...hiddenAborts(sweep)];
}

/** Blocked clients send almost nothing, so few operations fail during an outage. */
function hiddenOutage({ bounds, statistics }: MeasuredSweep): readonly string[] {
  if (bounds.some(({ metric }) => ['available-time', 'longest-outage', 'unavailability'].includes(metric))) return [];
  const least = bounds.find(({ metric }) => metric === 'availability')?.atLeast ?? 0;
  const operations = statistics('availability', 'share').mean ?? 0;
  const time = statistics('available-time', 'share').mean ?? 1;
  if (operations < least || time >= least) return [];
  const message = `availability counts operations and hides an outage: the service was up for only ${figure(time, 'share', [{ atLeast: least }])} of the time. Set a bound on available-time`;
  return [message];
}

/** A system that aborts at once answers more requests than one that commits. */
function hiddenAborts({ bounds, statistics }: MeasuredSweep): readonly string[] {
  const limited = bounds.filter(({ atMost, atLeast }) => atMost !== null || atLeast !== null);
  if (limited.some(({ metric }) => metric === 'goodput' || metric === 'abort-rate')) return [];
  const least = limited.find(({ metric }) => metric === 'throughput')?.atLeast ?? 0;
  const answered = statistics('throughput', '1/s').mean ?? 0;
  const aborted = statistics('abort-rate', 'share').mean ?? 0;
  if (answered < least || answered * (1 - aborted) >= least) return [];
  return [
    `throughput meets its bound only because it counts aborts, which are ${share(aborted)} of the responses. Set a bound on goodput`,
  ];
}
