import { nothingLost } from '../../checkers/nothing-lost.js';
import { isWrittenByUser } from '../../runner/sweep/missing-evidence.js';
import type { Scenario } from '../../scenario/scenario.js';

export const NO_FINAL_READS = `${nothingLost.name}: a search has no final reads`;

/** The built-in `nothing-lost` would mistake any read of a search for a final one, and so fail a correct server. */
export function needsFinalReads(property: string, scenario: Scenario): boolean {
  return property === nothingLost.name && !isWrittenByUser(property, scenario);
}

/** The scenario in which to look for violations. A run that was found is played with all properties, as its replay is. */
export function withoutFinalReads(scenario: Scenario): Scenario {
  const always = scenario.expect.always.filter(({ property }) => !needsFinalReads(property, scenario));
  return { ...scenario, expect: { ...scenario.expect, always } };
}
