import type { ProtocolDefinition } from '../../src/api/index.ts';
import { withoutPause } from '../../src/core/runner/turns.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { type Answer, type Asked, answerQuestion } from '../../src/tools/explore/answer-question.ts';
import { AN_OUTCOME, THE_STATE } from '../../src/tools/explore/search/search-goal.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';
import { bySteps, explore } from '../tools/explore/explore.ts';

export const RAFT = { use: 'raft', textbook: true };

/** Loads a short scenario on three nodes. The protocol is textbook Raft unless the fields name another. */
export function example(fields: object, custom?: ProtocolDefinition): Scenario {
  const document = { scenario: 'example', protocol: RAFT, nodes: 3, run: { for: '3s', settle: '2s' }, ...fields };
  return scenariosOf(JSON.stringify(document), custom)[0]!;
}

/** Names the states n1, n2 and so on. */
export function byNode(states: readonly object[]): object {
  return Object.fromEntries(states.map((state, id) => [`n${id + 1}`, state]));
}

export function logs(...all: readonly (readonly number[])[]): object {
  return byNode(all.map((log) => ({ log })));
}

/** Returns the sorted outcomes of a complete search. */
export function outcomesOf(scenario: Scenario): readonly string[] {
  const { searched, found, coverage } = explore(scenario, { ...bySteps, goal: AN_OUTCOME });
  if (!searched?.isComplete || coverage.fallback !== null)
    throw new Error(found?.finding.message ?? JSON.stringify(coverage));
  return searched.possible.map(({ outcome }) => outcome).sort();
}

export function answerTo(asked: Asked, fields: object): Answer {
  return withoutPause(answerQuestion(example(fields), asked));
}

export function reachVerdictOf(scenario: Scenario): string {
  return explore(scenario, { ...bySteps, goal: THE_STATE }).verdict;
}
