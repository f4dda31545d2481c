import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { hasDrills } from '../drills/table.ts';
import { familiesOf, familyFacts } from '../terminal/grid.ts';
import { scaledTimeNotes } from '../terminal/scaled-times.ts';
import { compareVariants, type VariantComparison } from '../variants/comparison.ts';
import { type FindExtreme, isExtreme, type Sighting } from './extremes.ts';

/** The table that compares the variants and the matrix of one file. */
export interface FamilyPage extends VariantComparison {
  readonly name: string;
  readonly about: string | null;
  readonly facts: string;
  /** For each column, the index of its scenario in the report. */
  readonly members: readonly number[];
  /** For each row and column, the run behind a maximum or a minimum. */
  readonly sightings: readonly (readonly (Sighting | null)[])[];
}

/** @param finders one for each result */
export function familyPages(
  results: readonly ScenarioResult[],
  finders: readonly FindExtreme[],
): readonly FamilyPage[] {
  const families = familiesOf(results).families.filter((family) => !hasDrills(family));
  return families.map((family) => {
    const { name, about } = family[0]!.scenario;
    const members = family.map((result) => results.indexOf(result));
    const comparison = compareVariants(family);
    const sightings = comparison.rows.map(({ figure }) =>
      members.map(
        (member) => (isExtreme(figure?.statistic) && finders[member]!(figure.metric, figure.statistic)) || null,
      ),
    );
    const facts = [familyFacts(family), ...scaledTimeNotes(family)].join(' · ');
    return { name, about, facts, members, sightings, ...comparison };
  });
}
