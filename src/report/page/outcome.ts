import type { RunResult, ScenarioResult, Verdict } from '../../runner/result.js';
import { isVacuousPass } from '../../runner/verdict.js';
import { reasonsOf } from '../terminal/expectations.js';

/** The verdict that a page shows for one run, and its reasons in decreasing order of severity. */
export interface Outcome {
  readonly verdict: Verdict;
  readonly reasons: readonly string[];
}

export function outcomeOfSeed(checked: ScenarioResult): Outcome {
  const reasons = reasonsOf(checked);
  if (!isVacuousPass(checked)) return { verdict: checked.verdict, reasons };
  return {
    verdict: 'inconclusive',
    reasons: ['nothing is checked: this run neither meets nor violates any expectation', ...reasons],
  };
}

/** As in `replay`, only the safety properties decide the verdict of a schedule. */
export function outcomeOfSchedule({ verdict, inconclusive }: RunResult, { expectations }: ScenarioResult): Outcome {
  if (isVacuousPass({ verdict, expectations })) {
    return { verdict: 'inconclusive', reasons: ['no safety property had anything to check'] };
  }
  return { verdict, reasons: inconclusive.map(({ property, why }) => `${property} (${why})`) };
}
