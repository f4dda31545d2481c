import type { ExplorePlan } from '../../../core/scenario/scenario.ts';

/** The budgets of one search. */
export interface BudgetLevel {
  readonly plan: ExplorePlan;
  readonly hasRequests: boolean;
  /** A description of the runs that these budgets allow, or null for the full budgets. */
  readonly runs: string | null;
  /** True if a timer fires only after all messages to running nodes have arrived. */
  readonly isTimely?: boolean;
  /** True if the level relaxes the defaults. It is searched only for outcomes that are still open. */
  readonly isRelaxed?: boolean;
  /** Makes this a preliminary search by deviations, which finds long but ordinary runs sooner than one by steps. */
  readonly isByDeviations?: boolean;
}

const RARE = 'each timer fires at most once across all nodes';

/**
 * Returns the budget levels, smallest first. A run that fits within a smaller budget also fits within the full budgets.
 * Smaller budgets allow fewer runs, so the search can try more deviations from the default schedule.
 */
export function budgetLevels(plan: ExplorePlan): readonly BudgetLevel[] {
  const hasRequests = plan.commands.some((commands) => commands.length > 0);
  const once = withTimersOnce(plan);
  const silent = 'clients send no requests';
  return [
    ...(once !== null ? [{ plan: once, hasRequests: false, runs: hasRequests ? `${silent} and ${RARE}` : RARE }] : []),
    ...(hasRequests ? [{ plan, hasRequests: false, runs: silent }] : []),
    { plan, hasRequests, runs: null },
  ];
}

/** The levels for one client with many commands. Timers multiply the runs, so the first level has few of them. */
export function levelsInTurn(plan: ExplorePlan): readonly BudgetLevel[] {
  const once = withTimersOnce(plan);
  return [
    ...(once === null ? [] : [{ plan: once, hasRequests: true, runs: RARE }]),
    { plan, hasRequests: true, runs: null },
  ];
}

/** Returns null if no timer may fire more than once anyway. */
function withTimersOnce(plan: ExplorePlan): ExplorePlan | null {
  if ([plan.otherTimers, ...Object.values(plan.timers)].every((count) => count <= 1)) return null;
  return {
    ...plan,
    timers: Object.fromEntries(Object.entries(plan.timers).map(([name, count]) => [name, Math.min(count, 1)])),
    otherTimers: Math.min(plan.otherTimers, 1),
  };
}
