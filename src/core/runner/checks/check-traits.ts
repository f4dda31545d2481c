import { findLiveness } from '../../checkers/liveness/registry.ts';
import { isBuiltIn } from '../../checkers/property.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/**
 * Returns true if a scenario relies on its history to show that properties hold. Returns false for a negative control,
 * which expects a violation.
 */
export function needsHistory({ expect }: Scenario): boolean {
  return expect.always.length > 0 && expect.violated.length === 0;
}

/** Returns true if a user wrote the safety or liveness property with this name. */
export function isWrittenByUser(name: string, { protocol }: Scenario): boolean {
  const property = protocol.properties.find((each) => each.name === name) ?? findLiveness(name, protocol);
  return property !== null && !isBuiltIn(property);
}
