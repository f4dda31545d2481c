import { unstartedPrograms, withPlugins } from '../programs/index.js';
import type { ProtocolDefinition } from '../protocols/kit/definition.js';
import { protocols } from '../protocols/registry.js';
import { registryWith } from '../protocols/registry-with.js';
import type { Programs, Registry } from '../scenario/registry.js';

const unstarted: Programs = { protocol: unstartedPrograms(), problemWith: () => null };

/**
 * Returns a registry of all built-in protocols, workloads, faults and metrics.
 * @param custom the protocol loaded from the file that the scenario names (`protocol: { use: ./lock.js }`)
 * @param started the launcher for nodes that are external programs
 */
export function defaultRegistry(custom?: ProtocolDefinition, started: Programs = unstarted): Registry {
  return withPlugins(registryWith(protocols, custom, undefined, started));
}
