import { displayLabel } from '../../../base/text/names.ts';
import { metricNamed } from '../../../metrics/metric.ts';
import type { Unit } from '../../../metrics/statistics/statistics.ts';
import type { MetricExpectation } from '../../../scenario/scenario.ts';
import type { PercentileInterval } from '../../expectation-result.ts';
import { isPart } from '../../facts/scope.ts';
import { howToDecide, possibleValues, tooFewSeeds } from '../../sweep/uncertainty.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface UncertainBound {
  readonly bound: MetricExpectation;
  readonly interval: PercentileInterval;
  readonly unit: Unit;
}

interface Found extends Finding<'percentile-uncertain'> {
  readonly uncertain: readonly UncertainBound[];
  readonly seeds: number;
}

/** Reports the bounds that lie within the confidence interval of their percentile, all in one finding. */
export const uncertainPercentiles: Rule<Found> = {
  start: () => ({ finish }),
  word({ uncertain, seeds }) {
    const { bound, interval, unit } = uncertain[0]!;
    const names = uncertain.map((each) => displayLabel(each.bound.name)).join(', ');
    const subject =
      uncertain.length === 1
        ? `the bound on ${names}, which may be ${possibleValues(interval, bound, unit)}`
        : `the bounds on ${names}`;
    return {
      message: `${tooFewSeeds(seeds, interval.confidence)} in ${subject}`,
      remedy: howToDecide(uncertain.map((each) => each.interval)),
    };
  },
};

function finish({ scenario, scope, seeds, expectations, evidence }: Totals): readonly Found[] {
  if (isPart(scope)) return [];
  // More seeds cannot change the verdict of a sweep in which one has failed.
  if (seeds.failed > 0) return [];
  const results = expectations.filter(({ kind }) => kind === 'metric');
  // Nor can they if another bound has clearly failed, or if every seed has samples beyond the bound that failed.
  const isSettled = results.some(
    ({ verdict, interval }, index) =>
      verdict === 'fail' && (interval?.isDecisive !== false || evidence.seedsOutside(index) === seeds.run),
  );
  if (isSettled) return [];
  const uncertain = scenario.expect.metrics.flatMap((bound, index) => {
    const interval = results[index]?.interval;
    if (interval?.isDecisive !== false || bound.confidence !== undefined) return [];
    return [{ bound, interval, unit: metricNamed(bound.metric, evidence.metrics).unit }];
  });
  return uncertain.length === 0 ? [] : [{ kind: 'percentile-uncertain', uncertain, seeds: seeds.run }];
}
