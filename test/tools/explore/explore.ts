import type { ProtocolDefinition } from '../../../src/api/index.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import type { StopCause } from '../../../src/operations/jobs/job.ts';
import type { Subject } from '../../../src/operations/jobs/subject.ts';
import { Exploration } from '../../../src/tools/explore/exploration.ts';
import { verdictOfSearch } from '../../../src/tools/explore/goals/verdict.ts';
import { type ExploreState, exploreJob } from '../../../src/tools/explore/job.ts';
import type { ExplorationResult } from '../../../src/tools/explore/result.ts';
import type { Question } from '../../../src/tools/explore/search/search-goal.ts';
import { scenarioOf } from '../../core/runner/scenario-of.ts';

export const byDeviations: Question = { by: 'deviations', most: Number.POSITIVE_INFINITY, goal: null };
export const bySteps: Question = { ...byDeviations, by: 'steps' };

export function explore(scenario: Scenario, question = byDeviations): ExplorationResult {
  const exploration = new Exploration(scenario, question);
  withoutPause(exploration.run());
  return exploration.result();
}

/**
 * Takes random walks and then searches, as `explore --walks` does.
 * @param lastTurn the number of turns after which the job is stopped, as by a time budget or a signal
 */
export function exploreWithWalks(scenario: Scenario, walks: number, bound = byDeviations, lastTurn = Infinity) {
  const question = { ...bound, walks };
  const control = { stop: null as StopCause | null };
  const job = exploreJob(() => () => [])({ scenario } as Subject, question, control);
  const updates: ExploreState[] = [];
  for (let turns = 0; ;) {
    const step = job.next();
    if (step.done) return { ...step.value, updates, verdict: verdictOfSearch({ ...step.value, question }) };
    if (typeof step.value === 'string') turns += 1;
    else updates.push(step.value);
    if (turns >= lastTurn) control.stop = 'aborted';
  }
}

/** A short scenario without crashes, in which messages are reordered. */
export function smallScenario(protocol: ProtocolDefinition, rest = '', budgets = ''): Scenario {
  const text = `network: { latency: 1..5ms }\nrun: { for: 20ms, settle: 0 }\nexplore: { crashes: 0, ${budgets} }\n${rest}`;
  return scenarioOf(text, protocol);
}

export function someSeedFails(scenario: Scenario): boolean {
  return Array.from({ length: 60 }).some((_, seed) => runSeed(scenario, seed).result.verdict === 'fail');
}
