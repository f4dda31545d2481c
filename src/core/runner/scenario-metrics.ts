import { latencyPartsOf } from '../metrics/availability/latency-parts.js';
import type { Metric } from '../metrics/metric.js';
import { metricsOf } from '../metrics/registry.js';
import type { Scenario } from '../scenario/scenario.js';

/** The metrics of a scenario's protocol, and the parts of the latency that its workload and regions give. */
export function metricsOfScenario({
  protocol,
  clients,
  regions,
}: Pick<Scenario, 'protocol'> & Partial<Scenario>): readonly Metric[] {
  return [...metricsOf(protocol), ...latencyPartsOf(clients?.workload, regions)];
}
