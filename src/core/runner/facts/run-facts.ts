import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import { ignoredResponses, isOptional } from '../checks/examined.ts';
import { endsAtKnownFinding } from '../checks/findings.ts';
import { fittingModelFacts } from '../checks/fitting-model.ts';
import { ignoredVerdicts } from '../checks/property-mistakes.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { RunViolation } from '../run-result.ts';
import { codeWarning, isUndecided, type SeedFact } from './seed-facts.ts';

/**
 * Collects everything other than violations that the nodes, the checks and the experiments have reported.
 *
 * @param idle the facts about properties that had nothing to examine
 */
export function factsOfRun(
  run: ObservedRun,
  violations: readonly RunViolation[],
  idle: readonly SeedFact[],
): readonly SeedFact[] {
  const { simulation, observers } = run;
  const { checker, liveness, definition } = observers;
  // A sweep is inconclusive if all its seeds end at a known finding; see `Findings`.
  const needsNoVerdict = (name: string) => endsAtKnownFinding({ violations }) || endedBeforeUse(run, name, idle);
  const ignored = ignoredVerdicts(checker).map(
    ({ property, why, isDecisive }): SeedFact =>
      isDecisive ? { kind: 'undecided', property, message: why } : codeWarning(`the property ${property}: ${why}`),
  );
  return [
    ...simulation.facts.all,
    ...checker.facts.filter((fact) => !(isUndecided(fact) && needsNoVerdict(fact.property))),
    ...ignoredResponses(observers),
    ...fittingModelFacts(run.scenario, observers.history),
    ...observers.formation.facts,
    ...liveness.facts,
    ...(observers.redirects?.facts ?? []),
    ...[...definition.warnings(), ...liveness.checks.warnings].map(codeWarning),
    ...ignored,
    ...simulation.warnings.map(codeWarning),
    ...idle,
  ];
}

/** Whether the run ended early, before an optional built-in property had anything to examine. */
function endedBeforeUse(
  { scenario: { protocol }, observers: { checker } }: ObservedRun,
  name: string,
  idle: readonly SeedFact[],
): boolean {
  return (
    checker.isCutShort &&
    (capabilitiesOf(protocol).hasOptionalChecks || isOptional(name, protocol)) &&
    idle.some(({ subject, property }) => subject === 'property' && property === name) &&
    checker.properties.some((each) => each.name === name && each.user === null)
  );
}
