import { genericProperties } from '../core/checkers/registry.js';
import { faults } from '../core/faults/registry.js';
import { metricsIn } from '../core/metrics/metric.js';
import { commonMetrics } from '../core/metrics/registry.js';
import type { ProtocolDefinition } from '../core/protocol/definition.js';
import type { CustomFile, Programs, Registry } from '../core/scenario/registry.js';
import { workloads } from '../core/workloads/registry.js';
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
