import type { ProtocolDefinition } from '../core/protocol/definition.js';
import type { Programs, Registry } from '../core/scenario/registry.js';
import { unstartedPrograms, withPlugins } from '../programs/index.js';
import { protocols } from '../protocols/registry.js';
import { registryWith } from '../protocols/registry-with.js';

const unstarted: Programs = { protocol: unstartedPrograms(), problemWith: () => null };

/**
 * Returns a registry of all built-in protocols, workloads, faults and metrics.
 * @param custom the protocol loaded from the file that the scenario names (`protocol: { use: ./lock.js }`)
 * @param started the launcher for nodes that are external programs
 */
export function defaultRegistry(custom?: ProtocolDefinition, started: Programs = unstarted): Registry {
  return withPlugins(registryWith(protocols, custom, undefined, started));
}
