import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { defaultOf } from '../../core/scenario/fields/leaf.ts';

/**
 * Returns the reasons why the default export of a protocol file is unusable, such as an invalid option default. Each
 * reason is one sentence without a final period. Names in the definition are checked later, together with the scenario.
 */
export function problemsOfDefinition(exported: unknown, path: string): readonly string[] {
  const example = '`export default defineProtocol({ name, about, nodes, node, receives, timers, … })`';
  if (exported === undefined) return [`${path} has no default export; it needs ${example}`];
  const definition = exported as Partial<ProtocolDefinition> | null;
  if (typeof definition !== 'object' || typeof definition?.name !== 'string' || definition.node === undefined) {
    return [`the default export of ${path} is not a protocol definition; it needs ${example}`];
  }
  if (!Array.isArray(definition.properties) || typeof definition.options !== 'object') {
    return [`the default export of ${path} did not come from defineProtocol; it needs ${example}`];
  }
  return Object.entries(definition.options).flatMap(([name, field]) => {
    try {
      defaultOf(field);
      return [];
    } catch (error) {
      return [`${path}: options.${name}: ${error instanceof Error ? error.message : String(error)}`];
    }
  });
}
