import { latencyPartsOf } from '../metrics/availability/latency-parts.ts';
import type { Metric } from '../metrics/metric.ts';
import { metricsOf } from '../metrics/registry.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** The metrics of a scenario's protocol, and the parts of the latency that its workload and regions give. */
export function metricsOfScenario({
  protocol,
  clients,
  regions,
}: Pick<Scenario, 'protocol'> & Partial<Scenario>): readonly Metric[] {
  return [...metricsOf(protocol), ...latencyPartsOf(clients?.workload, regions)];
}
