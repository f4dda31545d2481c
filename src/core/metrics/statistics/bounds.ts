import type { Bound } from '../../base/text/quantities.ts';
import { isLatency } from '../availability/operation-latency.ts';
import { percentOf } from './statistics.ts';

/** Returns true if a metric is listed without bounds, so it is reported but not checked. */
export function isOnlyShown({ atMost, atLeast }: Readonly<Record<'atMost' | 'atLeast', number | null>>): boolean {
  return atMost === null && atLeast === null;
}

/** The percentage of a statistic that has confidence limits, or null. `p0` and `p100` are extremes, which have none. */
export function estimatedPercentOf(stat: string | null): number | null {
  const percent = percentOf(stat ?? '');
  return percent === 0 || percent === 100 ? null : percent;
}

/**
 * Whether a seed is compared with a bound by each of its samples, instead of by its own value of the statistic. A stored
 * run has only the range of its latencies, so it has no percentiles of them.
 */
export function appliesToSamples({ metric, stat }: { readonly metric: string; readonly stat: string | null }): boolean {
  return stat === null || isLatency(metric);
}

/**
 * Returns the bounds that a scenario sets on any statistic of a metric. Every figure of that metric is formatted with
 * all of them, so that one value has one form throughout a report.
 */
export function boundsOn(metric: string, all: readonly (Bound & { readonly metric: string })[]): readonly Bound[] {
  return all.filter((each) => each.metric === metric);
}
