import { withoutPause } from '../../src/core/runner/turns.ts';
import { type LoadInput, loadScenarios } from '../../src/core/scenario/load.ts';
import { documentOf } from '../../src/core/scenario/text/document.ts';
import type { Order } from '../../src/report/page/opening.ts';
import { type Answer, type Asked, answerQuestion } from '../../src/tools/explore/answer-question.ts';
import { type EditedServer, scenarioWithLogs } from '../../src/tools/explore/interactive/edited-logs.ts';

export interface LogsQuestion {
  /** The run whose logs were edited. */
  readonly order: Order;
  readonly servers: readonly EditedServer[];
  readonly asked: Asked;
}

export interface Answered {
  /** The scenario that starts from the edited logs, or null if they are not valid. */
  readonly text: string | null;
  readonly answer: Answer;
}

/** Answers a question about edited logs as the command line does for their scenario. */
export function answer({ order, servers, asked }: LogsQuestion, registry: LoadInput['registry']): Answered {
  const text = scenarioWithLogs(documentOf({ ...order, registry })!, servers);
  const { scenarios, problems } = loadScenarios({ file: order.file, text, registry });
  if (scenarios[0] !== undefined) return { text, answer: withoutPause(answerQuestion(scenarios[0], asked)) };
  const reason = problems.map(({ message }) => message);
  return {
    text: null,
    answer: { kind: 'unknown', answer: 'These logs are not valid.', reason, assumptions: [], state: [] },
  };
}
