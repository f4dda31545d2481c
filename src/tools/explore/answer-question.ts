import type { Interruptible } from '../../core/runner/turns.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Answer } from '../../core/scenario/sections/examples/answer.ts';
import { Exploration } from './exploration.ts';
import { answerOf } from './goals/answer-of.ts';
import { AN_OUTCOME, type Question, THE_STATE } from './search/search-goal.ts';
import { Unexplorable } from './unexplorable.ts';

export type { Answer };

/** Can the given state occur? What can happen next? Can the goal in `explore.reach` be reached? */
export type Asked = 'occurs' | 'outcomes' | 'reach';

/** A limit that keeps a page responsive. */
const USUAL_STATES = 300_000;

/**
 * Answers a question about a worked example, as `run` and `explore` do. It needs no Node API, and yields regularly;
 * `withoutPause` runs it to the end. A question that cannot be answered gets an answer of the kind `unknown`.
 */
export function* answerQuestion(scenario: Scenario, asked: Asked, mostStates = USUAL_STATES): Interruptible<Answer> {
  if (asked === 'occurs') return scenario.given?.answer() ?? unanswered("The scenario has no 'given'.");
  const goal = asked === 'outcomes' ? AN_OUTCOME : goalOf(scenario);
  if (goal === null) return unanswered("The scenario has no 'explore.reach'.");
  const question: Question = { by: goal === AN_OUTCOME ? 'steps' : 'deviations', most: Number.POSITIVE_INFINITY, goal };
  try {
    const exploration = new Exploration(scenario, question);
    for (const turn of exploration.run()) {
      if (exploration.standing.states > mostStates) break;
      yield turn;
    }
    const result = exploration.result();
    const reason = result.found?.finding.message ?? 'A replay did not reproduce what the search found.';
    return answerOf(result, scenario, null) ?? unanswered(reason);
  } catch (error) {
    if (!(error instanceof Unexplorable)) throw error;
    return unanswered(`${error.message}.`);
  }
}

/** Returns the name of the goal in `explore.reach`, or null if the scenario has none. */
export function goalOf({ explore }: Scenario): string | null {
  return typeof explore?.reach === 'object' ? THE_STATE : (explore?.reach ?? null);
}

function unanswered(why: string): Answer {
  return { kind: 'unknown', answer: 'This question cannot be answered.', reason: [why], assumptions: [], state: [] };
}
