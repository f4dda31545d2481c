// Points from a failed bound to the period that exceeds it most.

import { asSeconds } from '../core/base/text/written-durations.ts';
import type { MeasuredPeriod } from '../core/metrics/timeline/periods.ts';
import type { ExpectationResult, ScenarioResult } from '../core/runner/scenario-result.ts';
import { extentInWords, type ShownPeriod, shownPeriodOf } from './measured-periods.ts';
import { reproduceCommand } from './reproduce.ts';
import { hang, wrap } from './terminal/text.ts';

const PERIOD_LABEL = 'Period:    ';

/**
 * Returns the command that reproduces a failed expectation, which must have a seed. If the worst sample of a bound has a
 * period, the lines name it, and the command shows that part of the run.
 *
 * @param reproduce replaces the command
 */
export function reproduceLines(
  result: ScenarioResult,
  missed: ExpectationResult,
  columns: number,
  reproduce?: (seed: number) => string,
): readonly string[] {
  const seed = missed.firstSeed!;
  const period = worstPeriodOf(result, missed);
  const command = reproduce?.(seed) ?? reproduceCommand(result, seed, period === null ? [] : windowOf(period));
  if (period === null) return [`Reproduce: ${command}`];
  const text = `${period.name} is ${period.figure} in seed ${seed}, ${extentInWords(period)}`;
  return [...hang(PERIOD_LABEL, wrap(text, columns - PERIOD_LABEL.length)), `Reproduce: ${command}`];
}

/** Returns the period of the sample that misses a bound by the most, or null if the metric measures no periods. */
export function worstPeriodOf(
  { scenario, evidence }: ScenarioResult,
  { kind, name }: ExpectationResult,
): ShownPeriod | null {
  const index = kind === 'metric' ? scenario.expect.metrics.findIndex((bound) => bound.name === name) : -1;
  const sample = evidence.worstSample(index);
  return sample === null ? null : shownPeriodOf(scenario.expect.metrics[index]!.metric, sample, scenario);
}

/** The flags of `replay` that select a period, widened to whole milliseconds. */
function windowOf({ fromUs, untilUs }: MeasuredPeriod): readonly string[] {
  const [fromMs, untilMs] = [Math.floor(fromUs / 1_000), Math.ceil(untilUs / 1_000)];
  return ['--from', asSeconds(fromMs * 1_000), '--until', asSeconds(untilMs * 1_000)];
}
