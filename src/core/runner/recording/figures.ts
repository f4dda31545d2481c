import { describeFault } from '../../faults/describe-fault.ts';
import { RECOVERY_TIMES } from '../../metrics/availability/outage-metrics.ts';
import { requestCountsOf } from '../../metrics/availability/requests.ts';
import { caveatsOf } from '../../metrics/caveats/caveats.ts';
import type { MeasuredRun } from '../../metrics/metric.ts';
import { omissionsFor } from '../../metrics/omissions.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { RunResult } from '../run-result.ts';
import { withDrillWaits } from './drill-waits.ts';
import { leadersIn } from './leaders.ts';

type Figures = Pick<RunResult, 'metrics' | 'omitted' | 'caveats' | 'requests' | 'leaders'>;

/** Returns the samples of every metric, and what a report needs to qualify them. */
export function figuresOf({ scenario, episodes, observers: { measurement } }: ObservedRun, run: MeasuredRun): Figures {
  const metrics = measurement.samples(run);
  const omitted = omissionsFor(scenario.expect.metrics)
    .map(({ name, measure }) => [name, measure(run, measurement.context, metrics)] as const)
    .filter(([, values]) => values.length > 0);
  const caveats = caveatsOf(run, recoveryBoundsUs(scenario));
  const entries = new Map(episodes.map(({ id, entry }) => [id, entry]));
  const requests = requestCountsOf(run, ({ id, isRandom }) => (isRandom ? 'random' : describeFault(entries.get(id)!)));
  const leaders = leadersIn(scenario, run.timeline.terms);
  return {
    metrics: withDrillWaits(metrics, scenario, run),
    ...(omitted.length > 0 && { omitted: Object.fromEntries(omitted) }),
    ...(caveats.length > 0 && { caveats }),
    ...(requests.length > 0 && { requests }),
    ...(leaders !== null && { leaders }),
  };
}

/** The scenario's upper bounds on recovery times. The loader stores them in milliseconds. */
function recoveryBoundsUs({ expect }: Scenario): readonly number[] {
  return expect.metrics.flatMap(({ metric, atMost }) =>
    RECOVERY_TIMES.includes(metric) && atMost !== null ? Math.round(atMost * 1_000) : [],
  );
}
