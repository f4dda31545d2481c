import { measuredLengthOf } from '../../metrics/metric.js';
import type { RunResult, ScenarioResult, Verdict } from '../../runner/result.js';
import { shownVerdict } from '../../verdicts/verdicts.js';
import { extentInWords, type ShownPeriod } from '../measured-periods.js';
import { worstPeriodOf } from '../missed-period.js';
import { describe, reasonsOf } from '../terminal/expectations.js';

/** The verdict that a page shows for one run, and its reasons in decreasing order of severity. */
export interface ShownVerdict {
  readonly verdict: Verdict;
  readonly reasons: readonly string[];
  readonly missed?: MissedBound | undefined;
}

/** The period that misses a bound by the most. */
export interface MissedBound extends ShownPeriod {
  /** Such as `recovery-time at most 1 s`. */
  readonly bound: string;
  /** Such as `from 2.000 s to 2.308 s`. */
  readonly extent: string;
}

const VACUOUS =
  'nothing is checked: this run neither passes nor fails any check. The command line says PASS, because none fails';

export function outcomeOfSeed(checked: ScenarioResult): ShownVerdict {
  const verdict = shownVerdict(checked);
  const vacuous = verdict === checked.verdict ? [] : [VACUOUS];
  return { verdict, reasons: [...vacuous, ...reasonsOf(checked)], missed: missedBoundsOf(checked)[0] };
}

function missedBoundsOf(checked: ScenarioResult): readonly MissedBound[] {
  return describe(checked).flatMap(({ expectation, text }) => {
    const period = expectation.verdict === 'pass' ? null : worstPeriodOf(checked, expectation);
    if (period === null) return [];
    // One seed cannot fail a bound on a percentile, but its period can lie beyond that bound.
    const { atMost } = checked.scenario.expect.metrics.find(({ name }) => name === expectation.name)!;
    const isBeyond = atMost !== null && measuredLengthOf(period) > atMost * 1_000;
    return expectation.verdict === 'fail' || isBeyond ? { ...period, bound: text, extent: extentInWords(period) } : [];
  });
}

/** As in `replay`, only the safety properties decide the verdict of a schedule. */
export function outcomeOfSchedule(run: RunResult, { expectations }: ScenarioResult): ShownVerdict {
  const verdict = shownVerdict({ verdict: run.verdict, expectations });
  if (verdict !== run.verdict) return { verdict, reasons: ['no safety property had anything to check'] };
  return { verdict, reasons: run.inconclusive.map(({ property, why }) => `${property} (${why})`) };
}
