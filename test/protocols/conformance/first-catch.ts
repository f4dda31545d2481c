// Searches the bundled scenarios for a seed that exposes a planted bug.

import type { BugDefinition } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunViolation } from '../../../src/core/runner/scenario-result.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { DEMONSTRATION_SEEDS as SEEDS } from '../../../src/operations/load/demonstration.ts';
import { bundledNamesOf, galleryOf } from './subjects.ts';

export const NOT_CAUGHT = `Set the bug's 'shownBy' to a bundled scenario in which it violates 'caughtBy' first, within seeds 1..${SEEDS}, or correct 'caughtBy'`;

export interface Start {
  readonly scenario?: string;
  readonly seed: number;
}

interface Catch extends Required<Start> {
  readonly variant: number;
  readonly violation: RunViolation;
}

/** Returns the first seed in which the bug violates `caughtBy` first, in its own scenario or else in any bundled one. */
export function firstCatch(protocol: string, bug: BugDefinition, start: Start = { seed: 1 }): Catch | null {
  const chosen = start.scenario ?? bug.shownBy;
  const names = chosen === undefined ? bundledNamesOf(protocol) : [chosen];
  const candidates = names.flatMap((name) =>
    galleryOf(protocol, bug.name, name).map((scenario, variant) => ({ name, scenario, variant })),
  );
  for (let seed = start.seed; seed <= SEEDS; seed += 1) {
    for (const { name, scenario, variant } of candidates) {
      const caught = catchIn(scenario, seed, bug);
      // A bug can violate several properties, and the seed decides which comes first.
      if (caught?.property === bug.caughtBy) return { scenario: name, seed, variant, violation: caught };
    }
  }
  return null;
}

/**
 * Liveness violations count only for liveness bugs, because they can have many causes. An expected violation counts
 * only if it is the bug's own, and the correct protocol does not have it.
 */
export function catchIn(scenario: Scenario, seed: number, bug: BugDefinition): RunViolation | undefined {
  const violationsOf = (subject: Scenario, stopAtViolation: boolean) =>
    runSeed(subject, seed, { withoutMetrics: true, stopAtViolation }).result.violations;
  const isOwn = ({ property }: RunViolation) => property === bug.caughtBy;
  const needsBug = () => !violationsOf({ ...scenario, bug: null }, false).some(isOwn);
  const counts = (violation: RunViolation) =>
    violation.expected ? isOwn(violation) && needsBug() : isOwn(violation) || violation.kind === 'safety';
  // A run stops at its first violation. It is repeated to its end only if that violation does not count.
  const early = violationsOf(scenario, true);
  return early.length === 0 ? undefined : (early.find(counts) ?? violationsOf(scenario, false).find(counts));
}
