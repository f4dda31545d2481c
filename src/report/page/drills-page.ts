import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { metricOfHarm } from '../drills/outcome.ts';
import { type DrillReport, drillReportOf, hasDrills } from '../drills/table.ts';
import { familiesOf, familyFacts } from '../terminal/grid.ts';
import { scaledTimeNotes } from '../terminal/scaled-times.ts';
import type { FindExtreme, Sighting } from './extremes.ts';

/** The table of the drills of one file. */
export interface DrillsPage extends DrillReport {
  readonly name: string;
  readonly about: string | null;
  readonly facts: string;
  /** For each member of the family, the index of its scenario in the report. */
  readonly members: readonly number[];
  readonly worstSeeds: readonly (Sighting | null)[];
}

/** @param finders one for each result */
export function drillsPages(
  results: readonly ScenarioResult[],
  finders: readonly FindExtreme[],
): readonly DrillsPage[] {
  const families = familiesOf(results).families.filter(hasDrills);
  return families.map((family) => {
    const { name, about } = family[0]!.scenario;
    const members = family.map((result) => results.indexOf(result));
    const worstSeeds = members.map((index) => worstSeedOf(results[index]!, finders[index]!));
    const facts = [familyFacts(family), ...scaledTimeNotes(family)].join(' · ');
    return { name, about, facts, members, worstSeeds, ...drillReportOf(family) };
  });
}

/** A drill without a sample has no worst seed, so any seed stands for it. */
function worstSeedOf(result: ScenarioResult, findExtreme: FindExtreme): Sighting | null {
  const { firstFailure, verdicts } = result.evidence;
  if (firstFailure !== null) return { seed: firstFailure.seed, atUs: firstFailure.violation.atUs };
  const seed = Object.values(verdicts).find(({ seeds }) => seeds > 0)?.lowest;
  return findExtreme(metricOfHarm(result), 'max') ?? (seed == null ? null : { seed });
}
