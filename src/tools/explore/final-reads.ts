import { nothingLost } from '../../core/checkers/nothing-lost.ts';
import { nothingSkipped, nothingSkippedSoFar } from '../../core/checkers/nothing-skipped.ts';
import { isWrittenByUser } from '../../core/runner/checks/check-traits.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';

const GAPS: ReadonlyMap<string, string> = new Map([
  [nothingLost.name, `${nothingLost.name}: a search has no final reads`],
  [nothingSkipped.name, `lost messages and commits in ${nothingSkipped.name}: a search has no final reads`],
]);

/** Such a built-in property would mistake any read of a search for a final one, and so fail a correct server. */
export function needsFinalReads(property: string, scenario: Scenario): boolean {
  return GAPS.has(property) && !isWrittenByUser(property, scenario);
}

/** Describes what `withoutFinalReads` leaves unchecked. */
export function gapsWithoutFinalReads(scenario: Scenario): readonly string[] {
  const affected = scenario.expect.always.filter(({ property }) => needsFinalReads(property, scenario));
  return affected.map(({ property }) => GAPS.get(property)!);
}

/** The scenario in which to look for violations. A run that was found is played with all properties, as its replay is. */
export function withoutFinalReads(scenario: Scenario): Scenario {
  const { protocol, expect } = scenario;
  const isDropped = (property: string) => property === nothingLost.name && needsFinalReads(property, scenario);
  const always = expect.always.filter(({ property }) => !isDropped(property));
  // The first property with a name is the one that is checked.
  const partial = needsFinalReads(nothingSkipped.name, scenario) ? [nothingSkippedSoFar] : [];
  const properties = [...partial, ...protocol.properties];
  const isReplaced = always.some(({ property }) => property === nothingSkipped.name);
  return { ...scenario, ...(isReplaced && { protocol: { ...protocol, properties } }), expect: { ...expect, always } };
}
