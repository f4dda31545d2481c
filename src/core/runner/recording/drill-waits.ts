import type { Wait } from '../../metrics/availability/stalls.ts';
import { TOTAL_OUTAGE_PER_FAULT } from '../../metrics/availability/total-outage.ts';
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
    if (name === TOTAL_OUTAGE_PER_FAULT && servedHalfOfClients(run)) return false;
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

/**
 * Whether at least half of the clients got a response to every request in the second half of the fault, or else to their
 * last request before that. Under a light load, a client that is cut off is often the only one that asks, so the outages
 * alone do not show that the service has waited.
 */
function servedHalfOfClients({ timeline, service, disturbances }: MeasuredRun): boolean {
  const [fault] = timeline.faults;
  if (fault === undefined || fault.isRollout) return false;
  const middleUs = (fault.fromUs + fault.untilUs) / 2;
  // Even a working service may answer a later request only after the target's return.
  const latestUs = fault.untilUs - disturbances.limitUs;
  const isServed = (waits: readonly Wait[]) => {
    const during = waits.filter(({ fromUs }) => fault.fromUs <= fromUs && fromUs < latestUs);
    const decisive = during.filter((wait) => wait.fromUs >= middleUs || wait === during.at(-1));
    return decisive.length > 0 && decisive.every(({ servedUs }) => servedUs !== null && servedUs < fault.untilUs);
  };
  const clients = [...Map.groupBy(service.waits, ({ client }) => client).values()];
  return 2 * clients.filter(isServed).length >= clients.length;
}
