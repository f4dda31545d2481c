import { Observers } from '../properties/property-listeners.ts';
import { validate } from '../search/validation.ts';
import { withoutSnapshots } from './fallback.ts';
import { countsAsViolation } from './late-timers.ts';
import { findingOf, type Progress } from './progress.ts';
import { type Setup, withoutProperties } from './setup.ts';

/** The number of paths to replay each time the state count doubles, and at the end of the search. */
export const SAMPLES = { during: 4, atEnd: 64 };

/**
 * Validates the snapshots of the main search by replaying sampled paths on fresh nodes.
 * @throws Divergence
 */
export function withReplays(setup: Setup, before: Progress, paths: number): Progress {
  const { runner, monitor, budgets, search } = before.main;
  if (!(monitor instanceof Observers) || findingOf(before) !== null || search.states === 0) return before;
  const { goal, most } = setup.question;
  const scenario = goal === null ? setup.searched : withoutProperties(setup.scenario);
  const sampled = validate({ scenario, runner, observers: monitor, budgets, search }, paths);
  const progress = { ...before, replayed: before.replayed + paths };
  if (sampled === null || !countsAsViolation(setup, runner, sampled.finding)) return progress;
  if (sampled.wasMissed) return { ...progress, engineFinding: sampled.finding };
  // A violation beyond the user's bound does not answer the question.
  return Number.isFinite(most) ? progress : { ...progress, deeperFinding: before.deeperFinding ?? sampled.finding };
}

/** Validates a search that was stopped early. No shorter counterexample can follow, so a deeper one now counts. */
export function withFinalReplays(setup: Setup, before: Progress): Progress {
  const progress = before.isValidated ? before : validatedOrAbandoned(setup, before);
  return { ...progress, isValidated: true, engineFinding: progress.engineFinding ?? progress.deeperFinding };
}

function validatedOrAbandoned(setup: Setup, progress: Progress): Progress {
  try {
    return withReplays(setup, progress, SAMPLES.atEnd);
  } catch (error) {
    // No time is left to repeat the search by re-execution, so the result does not claim that any runs were covered.
    return withoutSnapshots(setup, progress, error);
  }
}
