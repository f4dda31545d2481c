// Sets aside the violations that need a late timer, if nothing says that the protocol must tolerate one.

import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { ExplorePlan, Scenario } from '../../../core/scenario/scenario.ts';
import { hasCommands } from '../../../core/workloads/workload.ts';
import { playSchedule, ScheduleMismatch } from '../replay/play.ts';
import { scheduledSteps } from '../replay/schedule.ts';
import { withTimelyTimers } from '../replay/timely.ts';
import type { Finding } from '../search/search.ts';
import { AN_OUTCOME, type Question } from '../search/search-goal.ts';
import type { HandlerRunner } from '../state/handler-runner.ts';

/** The part of a `Setup` that turns a path into a run. */
interface Searched {
  readonly question: Question;
  readonly plan: ExplorePlan;
  readonly inTurn: Schedule['inTurn'];
  readonly scenario: Scenario;
  readonly needsTimelyRuns: boolean;
  readonly violatedWhenLate: Set<string>;
}

export function scheduleOf(
  { question, plan, inTurn }: Searched,
  { simulation, startDraws }: HandlerRunner,
  { path }: Finding,
  clocks: Schedule['clocks'],
): Schedule {
  return {
    clocks,
    steps: scheduledSteps(path, (node) => simulation.nameOf(node)),
    ...(startDraws === undefined ? {} : { startDraws }),
    ...(question.goal === AN_OUTCOME && { isOfOutcome: true }),
    ...(hasCommands(plan) && { invokesOnSend: true }),
    ...(inTurn && { inTurn }),
  };
}

/** Returns false, and notes the property, if the violation disappears when all timers are on time. */
export function countsAsViolation(setup: Searched, runner: HandlerRunner, finding: Finding): boolean {
  const { scenario, needsTimelyRuns, violatedWhenLate } = setup;
  if (!needsTimelyRuns) return true;
  const schedule = scheduleOf(setup, runner, finding, 'stepped');
  if (withTimelyTimers(scenario, schedule, finding.property) !== null) return true;
  // A finding that no replay reproduces must end the search, because it shows that the snapshots are inaccurate.
  if (!violatedWhenLate.has(finding.property) && !isReproduced(setup, schedule, finding)) return true;
  violatedWhenLate.add(finding.property);
  return false;
}

function isReproduced({ scenario }: Searched, schedule: Schedule, { property }: Finding): boolean {
  try {
    return playSchedule(scenario, schedule).result.violations.some((violation) => violation.property === property);
  } catch (error) {
    if (error instanceof ScheduleMismatch) return false;
    throw error;
  }
}
