import type { ProtocolDefinition } from '../core/protocol/definition.ts';
import type { Programs, Registry } from '../core/scenario/registry.ts';
import { unstartedPrograms, withPlugins } from '../programs/index.ts';
import { protocols } from '../protocols/registry.ts';
import { registryWith } from '../protocols/registry-with.ts';

const unstarted: Programs = { protocol: unstartedPrograms(), problemWith: () => null };

/**
 * Returns a registry of all built-in protocols, workloads, faults and metrics.
 * @param custom the protocol loaded from the file that the scenario names (`protocol: { use: ./lock.js }`)
 * @param started the launcher for nodes that are external programs
 */
export function defaultRegistry(custom?: ProtocolDefinition, started: Programs = unstarted): Registry {
  return withPlugins(registryWith(protocols, custom, undefined, started));
}
