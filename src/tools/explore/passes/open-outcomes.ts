// Decides whether a search for outcomes needs the levels that relax the default budgets.

import { clusterOf, outcomesOf, rulingOf } from '../goals/outcome-plan.ts';
import type { BoundedSearch } from '../search/bounded-search.ts';
import type { Setup } from './setup.ts';

/**
 * The default budgets suit a cluster without a leader. A sitting leader can still replicate, step down or crash, and
 * "nothing can happen" is too strong a claim to rest on defaults.
 */
export function needsRelaxing(setup: Setup, main: BoundedSearch): boolean {
  const { outcomes, initialViews, isComplete } = main.search;
  const isOfElection = outcomesOf(setup.scenario).rankOf !== undefined;
  const { leaderRole } = setup.scenario.protocol;
  const hasLeader = isOfElection && initialViews.some(({ role }) => role !== null && role === leaderRole);
  const mayGoOn = isComplete || main.level.isByDeviations === true;
  return mayGoOn && (hasLeader || outcomes.size === 0) && hasOpenOutcome(setup, main);
}

/** Whether a relaxed level has nothing left to look for. */
export function hasSettledAll(setup: Setup, main: BoundedSearch): boolean {
  return main.level.isRelaxed === true && !hasOpenOutcome(setup, main);
}

/** An outcome is open if it was neither found nor ruled out by an argument. */
function hasOpenOutcome({ scenario, original }: Setup, { search: { outcomes, initialViews } }: BoundedSearch): boolean {
  const found = [...outcomes.keys()];
  return outcomesOf(scenario)
    .candidates(initialViews, clusterOf(scenario))
    .some((each) => !outcomes.has(each) && rulingOf(each, initialViews, found, original) === null);
}
