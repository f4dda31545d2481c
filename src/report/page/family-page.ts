import type { ScenarioResult } from '../../runner/result.js';
import { familiesOf, familyFacts } from '../terminal/grid.js';
import { compareVariants, type VariantComparison } from '../variants/comparison.js';

/** The table that compares the variants and the matrix of one file. */
export interface FamilyPage extends VariantComparison {
  readonly name: string;
  readonly about: string | null;
  readonly facts: string;
  /** For each column, the index of its scenario in the report. */
  readonly members: readonly number[];
}

export function familyPages(results: readonly ScenarioResult[]): readonly FamilyPage[] {
  return familiesOf(results).families.map((family) => {
    const { name, about } = family[0]!.scenario;
    return {
      name,
      about,
      facts: familyFacts(family),
      members: family.map((result) => results.indexOf(result)),
      ...compareVariants(family),
    };
  });
}
