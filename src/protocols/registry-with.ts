import { genericProperties } from '../checkers/registry.js';
import { faults } from '../faults/registry.js';
import { metricsIn } from '../metrics/metric.js';
import { commonMetrics } from '../metrics/registry.js';
import type { CustomFile, Programs, Registry } from '../scenario/registry.js';
import { workloads } from '../workloads/registry.js';
import type { ProtocolDefinition } from './kit/definition.js';
import { outageCauses } from './outage-causes.js';
import { presets } from './presets/index.js';

/**
 * Returns a registry of the given protocols and all built-in workloads, faults, metrics and presets.
 * @param custom the protocol loaded from the file that the scenario names (`protocol: { use: ./lock.js }`)
 * @param customFile information about that file
 * @param programs the launcher for nodes that are external programs
 */
export function registryWith(
  protocols: readonly ProtocolDefinition[],
  custom?: ProtocolDefinition,
  customFile?: CustomFile,
  programs?: Programs,
): Registry {
  const brought = [...protocols, ...(custom === undefined ? [] : [custom])].flatMap(
    ({ ownWorkloads = [] }) => ownWorkloads,
  );
  return {
    protocols,
    workloads: [...workloads, ...brought],
    metrics: metricsIn(commonMetrics),
    faults,
    properties: genericProperties.map(({ name }) => name),
    presets,
    outageCauses,
    custom,
    customFile,
    programs,
  };
}
