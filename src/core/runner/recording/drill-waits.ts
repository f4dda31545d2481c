import { cutShortIf, type Sample } from '../../metrics/metric.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RunResult } from '../run-result.ts';
import { metricsOfScenario } from '../scenario-metrics.ts';

type Metrics = RunResult['metrics'];

/** The length of a drill is not the user's choice, so a time that waits for its end is only a lower limit. */
export function withDrillWaits(metrics: Metrics, scenario: Scenario): Metrics {
  const waitUs = scenario.drill?.longWaitUs;
  if (waitUs == null) return metrics;
  const limited = (sample: Sample) => cutShortIf(sample.period !== undefined && (sample.value ?? 0) >= waitUs, sample);
  const delays = metricsOfScenario(scenario).filter(({ name, moreIsBetter }) => name in metrics && !moreIsBetter);
  return { ...metrics, ...Object.fromEntries(delays.map(({ name }) => [name, metrics[name]!.map(limited)])) };
}
