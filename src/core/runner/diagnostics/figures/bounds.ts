// What the rules about bounds on metrics share.
import { metricNamed } from '../../../metrics/metric.ts';
import type { SampleCounts } from '../../../metrics/statistics/sample-counts.ts';
import type { MetricExpectation } from '../../../scenario/scenario.ts';
import type { Scope } from '../../../verdicts/table.ts';
import { compareWithBound } from '../../checks/compare-with-bound.ts';
import type { Finding, Totals } from '../rule.ts';

export type Doubt = Finding<'bound-in-doubt' | 'bound-misleads' | 'bound-untested' | 'figure-misleads'>;

/**
 * Keeps what the seeds that ran can say about the statistics of a whole sweep. A shard says nothing. A selected seed
 * only suggests a doubt about a bound, which therefore becomes a note.
 */
export function doubtsIn<Found extends Doubt>(scope: Scope, find: () => readonly Found[]): readonly Found[] {
  if (scope === 'part') return [];
  if (scope !== 'selected-seed') return find();
  return find()
    .filter(({ kind }) => kind !== 'figure-misleads')
    .map((doubt) => ({ ...doubt, kind: 'figure-misleads' }));
}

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
