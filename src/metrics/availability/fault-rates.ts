import { countBelow } from '../../collections/sorted.js';
import type { Microseconds } from '../../sim/message.js';
import type { MeasuredRun, MetricDefinition, Sample } from '../metric.js';
import type { Period } from './stalls.js';

/**
 * Returns the numerator and the denominator of a rate in the interval from `fromUs` up to, but excluding, `untilUs`.
 * `isFault` says whether a fault is active in the interval.
 */
export type RateBetween = (
  fromUs: Microseconds,
  untilUs: Microseconds,
  isFault: boolean,
) => readonly [count: number, total: number];

type Parts<Name extends string> = `${Name}.${'during-fault' | 'without-faults'}`;

/** Defines the two metrics that split a rate into the time of each fault and the time without faults. */
export function faultRateMetrics<Name extends string>(
  name: Name,
  { unit, per, moreIsBetter = false, appliesTo = () => true }: MetricDefinition,
): Record<Parts<Name>, MetricDefinition> {
  const shared = {
    unit,
    moreIsBetter,
    appliesTo,
    isDetail: true,
    isBreakdown: true,
    ...(per !== undefined && { per }),
  };
  const during = {
    ...shared,
    about: `Per fault: ${name} while the fault is active, until the settle phase at the latest.`,
    duringFault: { name, baseline: `${name}.without-faults` },
  };
  const without = { ...shared, revision: 2, about: `The ${name} of a run between its start-up and its first fault.` };
  return { [`${name}.during-fault`]: during, [`${name}.without-faults`]: without } as Record<
    Parts<Name>,
    MetricDefinition
  >;
}

/**
 * Samples the metrics of `faultRateMetrics`. A run without faults has no samples, and nor has an instantaneous fault.
 *
 * @param startUs the end of the start-up, which would distort the rate without faults
 */
export function faultRateSamples<Name extends string>(
  name: Name,
  { episodes, settleUs }: MeasuredRun,
  between: RateBetween,
  startUs: Microseconds = 0,
): Record<Parts<Name>, readonly Sample[]> {
  const periods = episodes.map(({ id, startUs, endUs }) => {
    return { id, fromUs: Math.min(startUs, settleUs), untilUs: Math.min(endUs ?? settleUs, settleUs) };
  });
  const during = periods.flatMap(({ id, fromUs, untilUs }) => sampleOf(between(fromUs, untilUs, true), id));
  const calm = calmPeriodOf(periods, { fromUs: startUs, untilUs: settleUs });
  const without = calm === null ? [] : sampleOf(between(calm.fromUs, calm.untilUs, false), null);
  return { [`${name}.during-fault`]: during, [`${name}.without-faults`]: without } as Record<Parts<Name>, Sample[]>;
}

/**
 * The effects of a fault outlast it, so only the time before the first one is surely free of them. If there is no such
 * time, the second half of the time after the last fault is the best substitute.
 */
function calmPeriodOf(faults: readonly Period[], { fromUs, untilUs }: Period): Period | null {
  const [first] = faults;
  if (first === undefined) return null;
  if (first.fromUs > fromUs) return { fromUs, untilUs: first.fromUs };
  const healedUs = faults.reduce((latest, fault) => Math.max(latest, fault.untilUs), fromUs);
  return healedUs < untilUs ? { fromUs: (healedUs + untilUs) / 2, untilUs } : null;
}

function sampleOf([count, total]: readonly [number, number], fault: number | null): Sample[] {
  return total > 0 ? [{ value: count / total, fault }] : [];
}

/** Counts the times in a sorted list that lie from `fromUs` up to, but excluding, `untilUs`. */
export function countBetween(times: readonly Microseconds[], fromUs: Microseconds, untilUs: Microseconds): number {
  return countBelow(times, untilUs) - countBelow(times, fromUs);
}
