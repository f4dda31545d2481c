// Replays in the engine what a search has found. Only a run that the engine reproduces is reported.

import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import { falseAlarm, unreproducedOutcome } from '../errors.ts';
import { viewsOf } from '../goals/state-goal.ts';
import { type PlayedRun, playSchedule, ScheduleMismatch, SchedulePlayer, withFinalSyncs } from '../replay/play.ts';
import { withTimelyTimers } from '../replay/timely.ts';
import type { FoundRun } from '../result.ts';
import type { BoundedSearch } from '../search/bounded-search.ts';
import type { Finding } from '../search/search.ts';
import { AN_OUTCOME } from '../search/search-goal.ts';
import { scheduleOf } from './late-timers.ts';
import { findingOf, type Progress } from './progress.ts';
import { type Setup, withoutProperties } from './setup.ts';

/** @throws Divergence */
export function confirmOutcomes(setup: Setup, { main }: Progress): void {
  for (const [outcome, finding] of main.search.outcomes)
    if (reproduce(setup, main, finding) === null) throw unreproducedOutcome(outcome);
}

/**
 * Checks that the finding, if there is one, was not caused by inaccurate snapshots.
 * @throws Divergence
 */
export function confirmFinding(setup: Setup, progress: Progress): void {
  const { main } = progress;
  const finding = findingOf(progress);
  if (finding === null || main.method !== 'snapshots') return;
  if (reproduce(setup, main, finding) === null) throw falseAlarm(finding.property);
}

/**
 * Replays a run that the search found. The replay uses accurate clocks instead of stepped clocks if both give the same
 * result.
 */
export function reproduce(setup: Setup, main: BoundedSearch, finding: Finding): FoundRun | null {
  const { scenario, question, needsTimelyRuns } = setup;
  const { runner, search } = main;
  const deviations = question.by === 'steps' || finding !== search.finding ? null : search.covered + 1;
  for (const clocks of ['true', 'stepped'] as const) {
    const searched = scheduleOf(setup, runner, finding, clocks);
    const schedule = (needsTimelyRuns ? withTimelyTimers(scenario, searched, finding.property) : null) ?? searched;
    try {
      if (!reaches(setup, main, schedule, finding)) continue;
      const whole = finding.property === AN_OUTCOME ? withFinalSyncs(scenario, schedule) : schedule;
      const played = playSchedule(scenario, whole);
      if (shows(setup, played, finding)) return { finding, schedule: whole, played, deviations };
    } catch (error) {
      if (!(error instanceof ScheduleMismatch)) throw error;
    }
  }
  return null;
}

/** Checks on fresh nodes that a schedule ends in the state that the search saw, if the finding is such a state. */
function reaches(
  { scenario, question }: Setup,
  { stateGoal }: BoundedSearch,
  schedule: Schedule,
  { property, message }: Finding,
): boolean {
  if (stateGoal === null || property !== question.goal) return true;
  // With a changed rule, a violation could end the run before it reaches the outcome.
  const played = stateGoal.collects ? withoutProperties(scenario) : scenario;
  const player = new SchedulePlayer(played, schedule, { steps: schedule.steps.length, record: false });
  player.start();
  const start = viewsOf(scenario, player);
  for (const step of schedule.steps) player.take(step);
  return stateGoal.reachedIn(viewsOf(scenario, player), start).includes(message);
}

function shows({ scenario, question }: Setup, { result }: PlayedRun, { property }: Finding): boolean {
  if (property !== question.goal) return result.violations.some((violation) => violation.property === property);
  return !Object.hasOwn(scenario.protocol.marks, property) || result.marks.includes(property);
}
