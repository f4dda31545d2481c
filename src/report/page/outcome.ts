import type { RunResult, ScenarioResult, Verdict } from '../../runner/result.js';
import { shownVerdict } from '../../verdicts/verdicts.js';
import { reasonsOf } from '../terminal/expectations.js';

/** The verdict that a page shows for one run, and its reasons in decreasing order of severity. */
export interface ShownVerdict {
  readonly verdict: Verdict;
  readonly reasons: readonly string[];
}

export function outcomeOfSeed(checked: ScenarioResult): ShownVerdict {
  const verdict = shownVerdict(checked);
  const vacuous =
    verdict === checked.verdict ? [] : ['nothing is checked: this run neither passes nor fails any check'];
  return { verdict, reasons: [...vacuous, ...reasonsOf(checked)] };
}

/** As in `replay`, only the safety properties decide the verdict of a schedule. */
export function outcomeOfSchedule(run: RunResult, { expectations }: ScenarioResult): ShownVerdict {
  const verdict = shownVerdict({ verdict: run.verdict, expectations });
  if (verdict !== run.verdict) return { verdict, reasons: ['no safety property had anything to check'] };
  return { verdict, reasons: run.inconclusive.map(({ property, why }) => `${property} (${why})`) };
}
