import type { MetricRevisions } from '../../core/metrics/metric.ts';
import type { Unit } from '../../core/metrics/statistics/statistics.ts';
import type { ExpectationResult, Verdict } from '../../core/runner/scenario-result.ts';
import type { ReplayTarget } from '../reproduce.ts';

/** The parts of a scenario's JSON report that a comparison needs. */
export interface ReportedScenario extends ReplayTarget {
  readonly name: string;
  readonly verdict: Verdict;
  /** True for a regression scenario stored by `--keep`, which has a single seed. */
  readonly kept: boolean;
  /** The hash of the scenario; null in reports of earlier versions. */
  readonly hash: string | null;
  /** The hash of the user's protocol; null for a built-in one. */
  readonly codeHash?: string | null;
  /** The release that wrote the report. */
  readonly version?: string | undefined;
  readonly plannedSeeds: number;
  readonly expectations: readonly ExpectationResult[];
  /** For each role of an async program, how often its main function finished. */
  readonly mainFunctions: Readonly<Record<string, number>>;
  readonly units: Readonly<Record<string, Unit>>;
  /** For each metric, whether higher values are better. A metric is omitted if the better direction is unknown. */
  readonly moreIsBetter: Readonly<Record<string, boolean>>;
  readonly metricRevisions: MetricRevisions;
  /** The bound that `fault-tolerance` was measured against. Earlier releases did not record it. */
  readonly toleratedOutageMs?: number | undefined;
  /** In a baseline file, which has no lengths of faults, the `dictatedFraction` of each metric that has one. */
  readonly dictated?: Readonly<Record<string, number>> | undefined;
  readonly runs: readonly ReportedRun[];
  /** The seeds that ran after the sweep, because an important figure seemed worse than in the baseline. */
  readonly furtherRuns?: readonly ReportedRun[];
}

export interface ReportedRun {
  readonly seed: number;
  /** The trace hash, if the report has it. */
  readonly hash?: string | undefined;
  /** The properties that the run violated unexpectedly. */
  readonly violated: readonly string[];
  /** The run's findings, and those of them that the scenario lists as known. */
  readonly findings?: readonly string[];
  readonly known?: readonly string[];
  readonly causes?: readonly ReportedCause[];
  /** Times are in milliseconds. A censored sample is null. */
  readonly samples: Readonly<Record<string, readonly (number | null)[]>>;
  /** In a baseline file, these replace long lists of samples. */
  readonly summaries?: Readonly<Record<string, SampleSummary>>;
  /** Set if the end of a fault cut a sample short. */
  readonly isCutShort?: true;
  readonly faultVerbs?: readonly string[];
  /** The length of a sample's fault in milliseconds, or of every temporary fault if the sample belongs to none. */
  readonly faultLengths?: (metric: string, sample: number) => readonly number[];
}

/** What a comparison uses of one seed's samples. The statistics leave out censored samples. */
export interface SampleSummary {
  readonly count: number;
  readonly censored: number;
  readonly mean: number | null;
  readonly min: number | null;
  readonly max: number | null;
}

/** A violation that has a cause. */
export interface ReportedCause {
  readonly property: string;
  readonly cause: string;
  readonly expected?: boolean | undefined;
}
