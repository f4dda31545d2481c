import type { ComparedRow, ComparisonPage } from '../../../report/page/comparison-page.js';
import type { Comparison, MetricComparison } from '../../../report/results/comparison.js';
import { figure } from '../../../text/quantities.js';
import {
  ACCEPT,
  cellsOf,
  hasTable,
  labelOfCompared,
  legendOf,
  mainChangeOf,
  nameOf,
  relatedLines,
  scopeOf,
  summaryOf,
  undecidedOf,
  worstSeedOf,
} from './words.js';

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
    main: [...mainChangeOf(scenario), ...undecidedOf(scenario)].map(rowOf),
    related: relatedLines(scenario),
    metrics: scenario.metrics.map(rowOf),
  }));
  return {
    verdict: comparison.verdict,
    summary: summaryOf(comparison),
    legend: legendOf(comparison),
    ...(comparison.accept && { accept: `${ACCEPT}\n${comparison.accept}` }),
    scenarios,
  };
}

function rowOf(metric: MetricComparison): ComparedRow {
  const { outcome, histogram, unit } = metric;
  const limits = [figure(histogram.from, unit), figure(histogram.to, unit)] as const;
  return { name: nameOf(metric), outcome, histogram, cells: cellsOf(metric), limits };
}
