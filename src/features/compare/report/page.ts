import { figure } from '../../../report/quantities.js';
import type { Verdict } from '../../../runner/result.js';
import type { Comparison, MetricComparison, ScenarioComparison } from '../result.js';
import {
  ACCEPT,
  cellsOf,
  hasTable,
  labelOfCompared,
  legendOf,
  nameOf,
  scopeOf,
  summaryOf,
  worstSeedOf,
} from './words.js';

/** The data that the HTML report displays for a comparison. */
export interface ComparisonPage {
  readonly verdict: Verdict;
  readonly summary: string;
  readonly legend: string;
  /** How to accept an intended change. */
  readonly accept?: string;
  readonly scenarios: readonly {
    readonly label: string;
    readonly verdict: Verdict;
    readonly scope: string;
    readonly isOpen: boolean;
    readonly remarks: ScenarioComparison['remarks'];
    readonly worstSeed: readonly string[];
    readonly metrics: readonly ComparedRow[];
  }[];
}

export interface ComparedRow extends Pick<MetricComparison, 'name' | 'outcome' | 'histogram'> {
  /** The table cells: the values before and after, the change, the confidence interval and the outcome. */
  readonly cells: readonly string[];
  /** The ends of the histogram's axis. */
  readonly limits: readonly [string, string];
}

export function comparisonPage(comparison: Comparison): ComparisonPage {
  const scenarios = comparison.scenarios.map((scenario) => ({
    label: labelOfCompared(scenario),
    verdict: scenario.verdict,
    scope: scopeOf(scenario),
    isOpen:
      scenario.verdict !== 'pass' ||
      (comparison.scenarios.length === 1 ? scenario.metrics.length > 0 : hasTable(scenario)),
    remarks: scenario.remarks,
    worstSeed: worstSeedOf(scenario),
    metrics: scenario.metrics.map((metric): ComparedRow => {
      const { outcome, histogram, unit } = metric;
      const limits = [figure(histogram.from, unit), figure(histogram.to, unit)] as const;
      return { name: nameOf(metric), outcome, histogram, cells: cellsOf(metric), limits };
    }),
  }));
  return {
    verdict: comparison.verdict,
    summary: summaryOf(comparison),
    legend: legendOf(comparison),
    ...(comparison.accept && { accept: `${ACCEPT}\n${comparison.accept}` }),
    scenarios,
  };
}
