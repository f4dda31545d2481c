import type { Verdict } from '../../core/runner/scenario-result.ts';
import type { MetricComparison, ScenarioComparison } from '../results/comparison.ts';
import type { Extreme, Sighting } from './extremes.ts';

/** The data that the HTML report displays for a comparison. */
export interface ComparisonPage {
  readonly verdict: Verdict;
  readonly summary: string;
  readonly legend: string;
  /** How to accept an intended change. */
  readonly accept?: string;
  readonly scenarios: readonly {
    readonly label: string;
    readonly file: string;
    readonly verdict: Verdict;
    readonly scope: string;
    readonly isOpen: boolean;
    readonly remarks: ScenarioComparison['remarks'];
    readonly worstSeed: readonly string[];
    /** The worst seed of the main regression, and the seeds that are much worse than any of the baseline. */
    readonly seeds: readonly (NotableSeed & RegressedSeed)[];
    /** For a page that cannot play seeds, the commands that open the seeds behind the regressions and remarks. */
    readonly viewCommands: readonly string[];
    /** The change that the terminal puts in its table, if there is one, and its lines about the other changes. */
    readonly main?: readonly ComparedRow[];
    readonly related?: readonly string[];
    readonly metrics: readonly ComparedRow[];
  }[];
}

export interface NotableSeed extends Sighting {
  readonly why: string;
}

/** A seed in which a metric has become worse. Only the sweep itself can add the time. */
export interface RegressedSeed extends Sighting {
  readonly harm?: { readonly metric: string; readonly extreme: Extreme } | undefined;
}

export interface ComparedRow extends Pick<MetricComparison, 'name' | 'outcome' | 'histogram'> {
  /** The table cells: the values before and after, the change, the confidence interval and the outcome. */
  readonly cells: readonly string[];
  /** If the metric has become worse, the seed in which it did so most. */
  readonly worst?: RegressedSeed | undefined;
  /** The ends of the histogram's axis. */
  readonly limits: readonly [string, string];
}
