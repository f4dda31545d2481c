import { LEADERLESS_TIME } from '../../metrics/leadership/leadership.ts';
import { cutShortIf, type MeasuredRun, type Sample } from '../../metrics/metric.ts';
import type { Period } from '../../metrics/timeline/periods.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { RunResult } from '../run-result.ts';
import { metricsOfScenario } from '../scenario-metrics.ts';

type Metrics = RunResult['metrics'];

/**
 * The length of a drill is not the user's choice, so a time that waits for its end is only a lower limit. A long time
 * that was over while the target was still away is exact.
 */
export function withDrillWaits(metrics: Metrics, scenario: Scenario, run: MeasuredRun): Metrics {
  const waitUs = scenario.drill?.longWaitUs;
  if (waitUs == null) return metrics;
  const returnUs = returnToWorkingService(run);
  const waits = (name: string, { value, period }: Sample): boolean => {
    if ((value ?? 0) < waitUs) return false;
    // The time without a leader is a sum, which has no period.
    if (period === undefined) return name === LEADERLESS_TIME && returnUs === null;
    return returnUs === null || period.untilUs >= returnUs;
  };
  const limited = (name: string) => metrics[name]!.map((sample) => cutShortIf(waits(name, sample), sample));
  const delays = metricsOfScenario(scenario).filter(({ name, moreIsBetter }) => name in metrics && !moreIsBetter);
  return { ...metrics, ...Object.fromEntries(delays.map(({ name }) => [name, limited(name)])) };
}

/** When the target came back, or null unless the service worked at that time. A rollout has no single such time. */
function returnToWorkingService({ timeline, disturbances, vacancies }: MeasuredRun): Microseconds | null {
  const [fault] = timeline.faults;
  if (fault === undefined || fault.isRollout) return null;
  const lastsUntilReturn = ({ fromUs, untilUs }: Period) => fromUs < fault.untilUs && fault.untilUs <= untilUs;
  return [...disturbances.abnormal, ...vacancies].some(lastsUntilReturn) ? null : fault.untilUs;
}
