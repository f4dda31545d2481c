import type { Interval } from '../../core/metrics/statistics/intervals.ts';
import type { Unit } from '../../core/metrics/statistics/statistics.ts';
import type { Verdict } from '../../core/runner/scenario-result.ts';

/** A report compared with its baseline. */
export interface Comparison {
  /** `fail` for a new failure or a regression; `inconclusive` if a scenario could not be compared, or a figure is undecided. */
  readonly verdict: Verdict;
  /** The probability that all confidence intervals simultaneously contain the true changes. */
  readonly confidence: number;
  /**
   * The number of metrics, across all scenarios, whose samples differ. The confidence intervals are corrected for this
   * number of comparisons.
   */
  readonly tests: number;
  readonly scenarios: readonly ScenarioComparison[];
  /** The command that makes the new report the baseline. It is omitted if that would change no verdict. */
  readonly accept?: string;
}

/** One scenario or variant in both reports. */
export interface ScenarioComparison {
  readonly name: string;
  readonly variant: string | null;
  readonly file: string;
  readonly verdict: Verdict;
  /** The scenario's result in each report, or null if that report does not contain the scenario. */
  readonly before: { readonly verdict: Verdict; readonly seeds: number } | null;
  readonly after: { readonly verdict: Verdict; readonly seeds: number } | null;
  /**
   * Remarks about new failures and about anything that was not compared. Purely informational remarks do not change the
   * verdict.
   */
  readonly remarks: readonly {
    readonly severity: 'fail' | 'inconclusive' | 'warning' | 'note';
    readonly message: string;
    readonly replay: string | null;
  }[];
  readonly metrics: readonly MetricComparison[];
  /** The seeds that are much worse than any seed of the baseline, in a metric that is not a regression. */
  readonly worseSeeds?: readonly number[];
  /** The number of seeds that ran after the sweep, because an important figure seemed worse. */
  readonly furtherSeeds?: number;
}

/** The comparison of one metric between the two reports. Each seed contributes one value, the mean of its samples. */
export interface MetricComparison {
  /**
   * The name of a metric, `METRIC.not-reached` for the fraction of a metric's samples that are censored,
   * `METRIC.slow-seeds` for the fraction of seeds that are much slower than the baseline's slowest, `failing-seeds`, or
   * `known-seeds.FINDING` for the fraction of seeds with a known finding.
   */
  readonly name: string;
  readonly unit: Unit;
  readonly moreIsBetter: boolean;
  /**
   * The geometric mean is used for durations that are never 0, so that one outlier cannot hide a change in the other
   * seeds.
   */
  readonly mean: 'arithmetic' | 'geometric';
  readonly before: number;
  readonly after: number;
  /** Whether the same seeds have a value in both reports. */
  readonly isPaired: boolean;
  /**
   * The change as a fraction of `before`, with its confidence interval. If `before` is 0, the change is given in the
   * metric's unit instead.
   */
  readonly change: Interval & { readonly estimate: number };
  /** The p-value, corrected for multiple comparisons. */
  readonly pValue: number;
  /** The allowed regression, as a fraction of `before`, or of `1 - before` for a success rate. */
  readonly tolerance: number;
  /** `worse` means that the change is significant but within the tolerance. Only `regression` fails the comparison. */
  readonly outcome: 'unchanged' | 'better' | 'worse' | 'regression';
  /**
   * Set for an important figure whose estimate exceeds the tolerance, although its change is not significant. `undecided`
   * means that chance is an unlikely cause, and makes the comparison inconclusive.
   */
  readonly doubt?: 'undecided' | 'within-noise';
  /**
   * If the metric has become worse, the seed with the largest deterioration. If the seeds are not paired, the seed with
   * the worst value.
   */
  readonly worstSeed: {
    readonly seed: number;
    readonly before: number | null;
    readonly after: number;
    readonly replay: string;
  } | null;
  /** A histogram of the per-seed values, with bins of equal width. */
  readonly histogram: {
    readonly from: number;
    readonly to: number;
    readonly before: readonly number[];
    readonly after: readonly number[];
  };
}
