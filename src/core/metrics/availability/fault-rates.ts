import { countBelow } from '../../base/collections/sorted.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { MeasuredRun, MetricDefinition, Sample } from '../metric.ts';
import type { Period } from '../timeline/periods.ts';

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
  { unit, per, revision = 1, moreIsBetter = false, appliesTo = () => true }: MetricDefinition,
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
    revision,
    about: `Per fault: ${name} while the fault is active, until the settle phase at the latest.`,
    duringFault: { name, baseline: `${name}.without-faults` },
  };
  const without = { ...shared, revision: 3, about: `The ${name} of a run between its start-up and its first fault.` };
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
  run: MeasuredRun,
  between: RateBetween,
  startUs: Microseconds = 0,
): Record<Parts<Name>, readonly Sample[]> {
  const during = periodsOf(run).flatMap(({ id, fromUs, untilUs }) => sampleOf(between(fromUs, untilUs, true), id));
  const calm = calmPeriodOf(run, startUs);
  const without = calm === undefined ? [] : sampleOf(between(calm.fromUs, calm.untilUs, false), null);
  return { [`${name}.during-fault`]: during, [`${name}.without-faults`]: without } as Record<Parts<Name>, Sample[]>;
}

function periodsOf({ episodes, settleStartUs }: MeasuredRun): readonly (Period & { readonly id: number })[] {
  return episodes.map(({ id, startUs, endUs }) => {
    return { id, fromUs: Math.min(startUs, settleStartUs), untilUs: Math.min(endUs ?? settleStartUs, settleStartUs) };
  });
}

/** The time that stands for a run without faults, from `startUs` on. A run that has no faults needs none. */
export function calmPeriodOf(run: MeasuredRun, startUs: Microseconds): Period | undefined {
  return firstUsableOf(calmPeriodsOf(periodsOf(run), { fromUs: startUs, untilUs: run.settleStartUs }), run.service);
}

/**
 * The effects of a fault outlast it, so only the time before the first one is surely free of them. The second
 * half of the time after the last fault is the best substitute.
 */
function calmPeriodsOf(faults: readonly Period[], { fromUs, untilUs }: Period): readonly Period[] {
  const [first] = faults;
  if (first === undefined) return [];
  const healedUs = faults.reduce((latest, fault) => Math.max(latest, fault.untilUs), fromUs);
  const before = { fromUs, untilUs: first.fromUs };
  const after = { fromUs: (healedUs + untilUs) / 2, untilUs };
  return [before, after].filter((period) => period.fromUs < period.untilUs);
}

/** The numbers of responses that give a good and a rough estimate of a rate. */
const RESPONSES = { good: 20, rough: 5 };

/** The first period that has enough responses. Without clients, any period will do. */
function firstUsableOf(
  periods: readonly Period[],
  { hasOperations, answers }: MeasuredRun['service'],
): Period | undefined {
  const firstWith = (count: number) =>
    periods.find(({ fromUs, untilUs }) => countBetween(answers, fromUs, untilUs) >= count);
  return hasOperations ? (firstWith(RESPONSES.good) ?? firstWith(RESPONSES.rough)) : periods[0];
}

function sampleOf([count, total]: readonly [number, number], fault: number | null): Sample[] {
  return total > 0 ? [{ value: count / total, fault }] : [];
}

/** Counts the times in a sorted list that lie from `fromUs` up to, but excluding, `untilUs`. */
export function countBetween(times: readonly Microseconds[], fromUs: Microseconds, untilUs: Microseconds): number {
  return countBelow(times, untilUs) - countBelow(times, fromUs);
}
