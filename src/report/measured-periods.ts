// Selects and words the periods that the metrics of a run have measured.

import { printable } from '../core/base/text/display.ts';
import { instant, lowerLimit, span } from '../core/base/text/quantities.ts';
import { CLIENT_OUTAGE, LONGEST_OUTAGE, REDUNDANCY_TIME } from '../core/metrics/availability/outage-metrics.ts';
import { START_UP_TIME } from '../core/metrics/availability/start-up.ts';
import { measuredLengthOf, type Sample } from '../core/metrics/metric.ts';
import { metricsOf } from '../core/metrics/registry.ts';
import { boundsOn } from '../core/metrics/statistics/bounds.ts';
import type { MeasuredPeriod } from '../core/metrics/timeline/periods.ts';
import type { RunResult } from '../core/runner/scenario-result.ts';
import type { Scenario } from '../core/scenario/scenario.ts';
import { isWorkedExample } from './traces/trace-setting.ts';

/** A measured period in the form in which timelines and pictures show it. */
export interface ShownPeriod extends MeasuredPeriod {
  /** The metric, and the client if the period has one. */
  readonly name: string;
  /** The sample's value, such as `308 ms` or `at least 3.30 s`. */
  readonly figure: string;
}

/** Every run has these periods, however healthy it is. They matter once they are as long as an outage. */
const OF_EVERY_RUN: readonly string[] = [START_UP_TIME, LONGEST_OUTAGE, CLIENT_OUTAGE];

/**
 * Returns the periods of a run in the order of their starts: those of the recovery table, those of the metrics that the
 * scenario lists, and long outages.
 *
 * @param all whether to include the periods of every other metric
 */
export function shownPeriodsOf(scenario: Scenario, { metrics }: RunResult, all = false): readonly ShownPeriod[] {
  // The times of a worked example are those of its script.
  if (isWorkedExample(scenario)) return [];
  const { expect, protocol } = scenario;
  const periods = metricsOf(protocol).flatMap(({ name, afterFault }) => {
    // The period of `redundancy-time` consists of the fault and of `catch-up-time`, which are both shown.
    const isInTable = afterFault !== undefined && name !== REDUNDANCY_TIME;
    const isWanted = all || isInTable || boundsOn(name, expect.metrics).length > 0;
    if (!isWanted && !OF_EVERY_RUN.includes(name)) return [];
    const leastUs = isWanted ? 0 : expect.outageThresholdUs;
    return (metrics[name] ?? [])
      .flatMap((sample) => shownPeriodOf(name, sample, scenario) ?? [])
      .filter((period) => measuredLengthOf(period) > leastUs);
  });
  return periods.sort((a, b) => a.fromUs - b.fromUs || a.untilUs - b.untilUs);
}

/** Returns null if the sample has no period. */
export function shownPeriodOf(metric: string, { value, period }: Sample, { expect }: Scenario): ShownPeriod | null {
  if (period === undefined) return null;
  const bounds = boundsOn(metric, expect.metrics);
  const lengthUs = measuredLengthOf(period);
  return {
    ...period,
    name: printable(metric + (period.client === undefined ? '' : ` of ${period.client}`)),
    figure: value === null ? lowerLimit(lengthUs / 1_000, 'ms', bounds) : span(lengthUs, bounds),
  };
}

/** Such as `from 2.000 s to 2.308 s`, with the time that does not count. */
export function extentInWords({ fromUs, untilUs, excludedUs }: MeasuredPeriod): string {
  const extent = `from ${instant(fromUs)} to ${instant(untilUs)}`;
  return excludedUs === undefined ? extent : `${extent}, less ${span(excludedUs)} that does not count`;
}
