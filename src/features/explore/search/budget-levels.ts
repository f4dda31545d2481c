import type { ExplorePlan } from '../../../scenario/scenario.js';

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

/**
 * Returns the budget levels, smallest first. A run that fits within a smaller budget also fits within the full budgets.
 * Smaller budgets allow fewer runs, so the search can try more deviations from the default schedule.
 */
export function budgetLevels(plan: ExplorePlan): readonly BudgetLevel[] {
  const hasRequests = plan.commands.some((commands) => commands.length > 0);
  const counts = [plan.otherTimers, ...Object.values(plan.timers)];
  const once: ExplorePlan = {
    ...plan,
    timers: Object.fromEntries(Object.entries(plan.timers).map(([name, count]) => [name, Math.min(count, 1)])),
    otherTimers: Math.min(plan.otherTimers, 1),
  };
  const silent = 'clients send no requests';
  const rare = 'each timer fires at most once across all nodes';
  return [
    ...(counts.some((count) => count > 1)
      ? [{ plan: once, hasRequests: false, runs: hasRequests ? `${silent} and ${rare}` : rare }]
      : []),
    ...(hasRequests ? [{ plan, hasRequests: false, runs: silent }] : []),
    { plan, hasRequests, runs: null },
  ];
}
