import { genericProperties } from '../core/checkers/registry.ts';
import { faults } from '../core/faults/registry.ts';
import { metricsIn } from '../core/metrics/metric.ts';
import { commonMetrics } from '../core/metrics/registry.ts';
import type { ProtocolDefinition } from '../core/protocol/definition.ts';
import type { CustomFile, Programs, Registry } from '../core/scenario/registry.ts';
import { workloads } from '../core/workloads/registry.ts';
import { outageCauses } from './outage-causes.ts';
import { presets } from './presets/index.ts';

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
