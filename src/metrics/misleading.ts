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

interface Remark {
  readonly severity: 'warning' | 'note';
  readonly message: string;
}

/** Finds metrics whose values are correct, but do not mean what a reader would assume. */
export function misleadingMetrics(sweep: MeasuredSweep): readonly Remark[] {
  return hiddenOutage(sweep);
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
