import { displayLabel } from '../../core/base/text/names.ts';
import type { ExpectationResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import { describe } from '../terminal/expectations.ts';
import { reasonOf } from '../terminal/verdict.ts';

export interface ExplainedExpectation {
  readonly expectation: ExpectationResult;
  /** What was observed, and for a metric also its bound: `294 ms (expected at most 1 ms)`. */
  readonly reason: string;
}

/** Explains each expectation for a CI service, which shows the message without the scenario beside it. */
export function explainedExpectations(result: ScenarioResult): readonly ExplainedExpectation[] {
  return describe(result).map(({ expectation, text }) => {
    const observed = reasonOf(result, expectation);
    const bound = expectation.kind === 'metric' ? text.slice(displayLabel(expectation.name).length).trim() : '';
    return { expectation, reason: bound === '' ? observed : `${observed} (expected ${bound})` };
  });
}
