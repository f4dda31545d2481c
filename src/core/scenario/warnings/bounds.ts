import { asSeconds } from '../../base/text/written-durations.ts';
import type { Metric } from '../../metrics/metric.ts';
import { percentOf } from '../../metrics/statistics/statistics.ts';
import type { MetricExpectation, Scenario } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import type { Span } from '../text/tree.ts';

/** Warns about a metric bound that can never be violated or that checks only the best samples. */
export function warnAboutBound(
  bound: MetricExpectation,
  metric: Metric,
  run: Scenario['run'],
  span: Span,
  problems: Problems,
): void {
  const { name, stat, atMost, atLeast } = bound;
  if (atLeast !== null && atMost === null) {
    if (atLeast === 0) problems.warning(span, `${name} is never below 0, so this bound cannot fail`);
    else if (metric.moreIsBetter === true && rankOf(stat) > 50) {
      problems.warning(span, `higher is better for ${metric.name}, so ${name} checks only the best samples`, {
        suggestion: `Use '${metric.name}.min' or a low percentile.`,
      });
    }
  }
  if (atMost === null) return;
  const runUs = run.forUs + run.settleUs;
  if (metric.unit === 'share' && atMost >= 1 && atLeast === null) {
    problems.warning(span, `${name} is never above 100%, so this bound cannot fail`);
  } else if (metric.unit === 'ms' && atMost >= runUs / 1000 && atLeast === null) {
    problems.warning(span, `no measured time can exceed this bound, because a run lasts ${asSeconds(runUs)}`, {
      suggestion: "Lower the bound, or raise 'run.for'.",
    });
  } else if (metric.moreIsBetter !== true && atLeast === null && rankOf(stat) < 50) {
    problems.warning(span, `lower is better for ${metric.name}, so ${name} checks only the best samples`, {
      suggestion: `Use '${metric.name}.max' or a high percentile.`,
    });
  }
}

/** Returns the position of a statistic among the sorted samples, from 0 to 100. */
function rankOf(stat: string | null): number {
  if (stat === 'min') return 0;
  return stat === 'max' ? 100 : (percentOf(stat ?? '') ?? 50);
}
