// A change may move time or messages from one part of a total to another. That harms nobody unless the total grows.

import { metricsOf } from '../../core/metrics/registry.ts';
import type { MetricComparison } from '../../report/results/comparison.ts';
import type { ReportedScenario } from '../../report/results/reported-scenario.ts';
import { isListed } from './series.ts';
import { exceedsTolerance, type Tolerance } from './tolerance.ts';

const TOTALS: ReadonlyMap<string, string | undefined> = new Map(
  metricsOf({}).map(({ name, partOf }) => [name, partOf]),
);

/** Tolerates the regression of a part whose total is within its tolerance, unless the user has singled out that part. */
export function withPartsTolerated(
  metrics: readonly MetricComparison[],
  scenario: ReportedScenario,
  tolerance: Tolerance,
): readonly MetricComparison[] {
  return metrics.map((metric) => {
    const total = metrics.find(({ name }) => name === TOTALS.get(metric.name));
    if (metric.outcome !== 'regression' || total === undefined || exceedsTolerance(total)) return metric;
    const isSingledOut = isListed(metric.name, scenario) || tolerance(metric.name) < tolerance(total.name);
    return isSingledOut ? metric : { ...metric, outcome: 'worse' };
  });
}
