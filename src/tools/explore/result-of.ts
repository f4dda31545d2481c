import { withPlainStates } from '../../operations/jobs/record.ts';
import { clusterOf, outcomesOf } from './goals/outcome-plan.ts';
import { verdictOfSearch } from './goals/verdict.ts';
import { reproduce } from './passes/found-runs.ts';
import { hasSettledAll } from './passes/open-outcomes.ts';
import { findingOf, type Progress } from './passes/progress.ts';
import type { Setup } from './passes/setup.ts';
import type { Coverage, ExplorationResult, SearchedOutcomes } from './result.ts';
import { AN_OUTCOME } from './search/search-goal.ts';

/** Plays the runs that the passes have found, and gives the verdict. */
export function resultOf(setup: Setup, progress: Progress, coverage: Coverage): ExplorationResult {
  const { main, start, cuts } = progress;
  const { level, search } = main;
  const finding = findingOf(progress);
  const found = finding === null ? null : reproduce(setup, main, finding);
  const facts = {
    question: setup.question,
    plan: level.isRelaxed ? level.plan : setup.plan,
    coverage,
    found,
    searched: searchedOutcomes(setup, progress, coverage),
    start: search.initialViews.length > 0 ? search.initialViews : start,
    cuts,
    unconfirmed: found === null ? (finding?.property ?? null) : null,
  };
  return { ...facts, verdict: verdictOfSearch(facts) };
}

function searchedOutcomes(setup: Setup, progress: Progress, coverage: Coverage): SearchedOutcomes | undefined {
  const { scenario, plan, question } = setup;
  const { main, timelyOutcomes } = progress;
  const { outcomes, initialViews, states, hasStoppedPaths } = main.search;
  if (question.goal !== AN_OUTCOME || findingOf(progress) !== null || states === 0) return undefined;
  const candidates = outcomesOf(scenario).candidates(initialViews, clusterOf(scenario));
  const all = [...new Set([...candidates, ...outcomes.keys()])];
  const possible = all.flatMap((outcome) => {
    const run = outcomes.has(outcome) ? reproduce(setup, main, outcomes.get(outcome)!) : null;
    if (run === null) return [];
    const isUntimely = timelyOutcomes !== null && !timelyOutcomes.includes(outcome);
    return { outcome, schedule: run.schedule, played: withPlainStates(run.played), artifact: null, isUntimely };
  });
  const hasNoGaps = coverage.unchecked.length === 0 || plan.allowUnchecked === true;
  return {
    possible,
    others: all.filter((name) => !possible.some(({ outcome }) => outcome === name)),
    isComplete: (coverage.isComplete || hasSettledAll(setup, main)) && hasNoGaps && possible.length === outcomes.size,
    hasStoppedPaths,
  };
}
