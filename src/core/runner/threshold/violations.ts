// A search expects some values to fail. This file decides which safety violations and exceptions it may pass over.

import type { Scenario } from '../../scenario/scenario.ts';
import type { ScenarioResult } from '../scenario-result.ts';

/** A safety violation or an exception in the sweep of one value. */
export interface TrialViolation {
  readonly property: string;
  /** Whether the scenario may be searching for the value at which this property breaks. */
  readonly isSought: boolean;
}

/** Returns one violation of the seeds or their reruns, preferably one that the search does not look for. */
export function violationIn({ runs, evidence, scenario }: ScenarioResult): TrialViolation | undefined {
  const ofSeeds = [...runs]
    .flatMap(({ violations }) => violations)
    .filter(({ kind, expected }) => kind !== 'liveness' && !expected);
  const ofReruns = evidence.seedFacts.where(({ kind }) => kind === 'violated-when-shifted');
  const all = [...ofSeeds, ...ofReruns].map(({ property }) => ({ property, isSought: isSought(property, scenario) }));
  return all.find((each) => !each.isSought) ?? all[0];
}

/** Without a criterion, the default checks are all that a search can be about. */
function isSought(property: string, scenario: Scenario): boolean {
  const isListed = scenario.expect.always.some((each) => each.property === property && each.position !== null);
  return isListed || !hasCriterion(scenario);
}

/** Whether the user has said what a value must achieve. */
export function hasCriterion({ expect }: Scenario): boolean {
  const checks = [...expect.always, ...expect.eventually, ...expect.never, ...expect.sometimes, ...expect.violated];
  const hasBound = expect.metrics.some(({ atMost, atLeast }) => atMost !== null || atLeast !== null);
  return hasBound || checks.some(({ position }) => position !== null);
}
