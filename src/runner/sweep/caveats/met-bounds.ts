import { metricNamed } from '../../../metrics/metric.js';
import type { SampleCounts } from '../../../metrics/statistics/sample-counts.js';
import type { MetricExpectation } from '../../../scenario/scenario.js';
import { compareWithBound } from '../../checks/expectations.js';
import type { ScenarioResult } from '../../result.js';

type Totals = Pick<ScenarioResult, 'scenario' | 'evidence'>;

/** Returns the bounds on a metric that the sweep's samples meet. */
export function metBounds(name: string, { scenario, evidence }: Totals): readonly MetricExpectation[] {
  const samples = evidence.samples.of(name);
  if (samples.count === 0) return [];
  const bounds = scenario.expect.metrics.filter(({ metric }) => metric === name);
  return bounds.filter((bound) => compareWithBound(bound, samples, metricNamed(name, evidence.metrics).unit).isMet);
}

/** Returns the bounds that the sweep meets, and that other samples miss because they are worse. */
export function boundsBrokenBy(other: SampleCounts, name: string, totals: Totals): readonly MetricExpectation[] {
  return metBounds(name, totals).filter((bound) => {
    const { unit, moreIsBetter } = metricNamed(name, totals.evidence.metrics);
    return compareWithBound(bound, other, unit)[moreIsBetter ? 'tooLow' : 'tooHigh'];
  });
}
