import { measuredLengthOf } from '../../core/metrics/metric.ts';
import type { RunResult, ScenarioResult, Verdict } from '../../core/runner/scenario-result.ts';
import { extentInWords, type ShownPeriod } from '../measured-periods.ts';
import { worstPeriodOf } from '../missed-period.ts';
import { describe, reasonsOf } from '../terminal/expectations.ts';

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
  /** False if only the whole sweep can miss the bound, as with one on a percentile. */
  readonly isFailure: boolean;
}

const ONLY_EXCEPTIONS = 'only exceptions were checked';

export function outcomeOfSeed(checked: ScenarioResult): ShownVerdict {
  const { verdict } = checked;
  const scope = verdict === 'pass' && checksOnlyExceptions(checked) ? [ONLY_EXCEPTIONS] : [];
  return { verdict, reasons: [...scope, ...reasonsOf(checked)], missed: missedBoundsOf(checked)[0] };
}

function hasMetExpectation({ expectations }: ScenarioResult): boolean {
  return expectations.some(({ verdict }) => verdict === 'pass');
}

function checksOnlyExceptions(checked: ScenarioResult): boolean {
  return checked.scenario.expect.isUnchecked === true && !hasMetExpectation(checked);
}

function missedBoundsOf(checked: ScenarioResult): readonly MissedBound[] {
  return describe(checked).flatMap(({ expectation, text }) => {
    const period = expectation.verdict === 'pass' ? null : worstPeriodOf(checked, expectation);
    if (period === null) return [];
    // One seed cannot fail a bound on a percentile, but its period can lie beyond that bound.
    const { atMost } = checked.scenario.expect.metrics.find(({ name }) => name === expectation.name)!;
    const isBeyond = atMost !== null && measuredLengthOf(period) > atMost * 1_000;
    const isFailure = expectation.verdict === 'fail';
    return isFailure || isBeyond ? { ...period, bound: text, extent: extentInWords(period), isFailure } : [];
  });
}

/** As in `replay`, only the safety properties decide the verdict of a schedule. */
export function outcomeOfSchedule(run: RunResult, checked: ScenarioResult): ShownVerdict {
  const { verdict, inconclusive } = run;
  if (verdict !== 'pass' || hasMetExpectation(checked))
    return { verdict, reasons: inconclusive.map(({ property, why }) => `${property} (${why})`) };
  if (checksOnlyExceptions(checked)) return { verdict, reasons: [ONLY_EXCEPTIONS] };
  return { verdict: 'inconclusive', reasons: ['no safety property had anything to check'] };
}
