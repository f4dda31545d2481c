// The result of a sweep. The layers above the runner also import the types of its parts from here.
import type { Sample } from '../metrics/metric.ts';
import type { Statistics } from '../metrics/statistics/statistics.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { UncheckedProperty } from '../verdicts/unchecked.ts';
import type { Verdict } from '../verdicts/verdicts.ts';
import type { Diagnostic } from './diagnostic.ts';
import type { ExpectationResult } from './expectation-result.ts';
import type { RunResult } from './run-result.ts';
import type { Evidence } from './sweep/evidence.ts';
import type { Threshold } from './threshold/threshold.ts';

export type { Verdict } from '../verdicts/verdicts.ts';
export type { PercentileInterval } from './expectation-result.ts';
export type {
  ClientOutage,
  FaultEpisode,
  Intercepted,
  RunRecord,
  RunResult,
  RunViolation,
  TraceRow,
} from './run-result.ts';
export type { Diagnostic, ExpectationResult, Sample, Statistics };

/** The result of all seeds of one scenario. */
export interface ScenarioResult {
  readonly scenario: Scenario;
  readonly verdict: Verdict;
  readonly seeds: {
    /** The number of seeds that were planned. This number exceeds `run` if the sweep ended early or workers died. */
    readonly planned: number;
    readonly run: number;
    readonly passed: number;
    readonly failed: number;
    readonly inconclusive: number;
  };
  readonly expectations: readonly ExpectationResult[];
  /** The checks that got no verdict. It is incomplete if a seed has failed. */
  readonly unchecked: readonly UncheckedProperty[];
  readonly diagnostics: readonly Diagnostic[];
  readonly metrics: Readonly<Record<string, Statistics>>;
  /**
   * The revisions of the metric definitions. This field is set if the samples were read from a report, which may have
   * used different revisions.
   */
  readonly metricRevisions?: Readonly<Record<string, number>>;
  /** The release that ran the seeds, if their results were read from the report of another release. */
  readonly ranBy?: string;
  /** The number of seeds that reached each coverage mark. */
  readonly marks: Readonly<Record<string, number>>;
  /** The runs in seed order. Iterating over the runs may read them from a file each time. */
  readonly runs: Iterable<RunResult>;
  /** The paths of the fault entries that fired in no seed. */
  readonly neverFired: readonly string[];
  /** The result of `find`. The other fields then describe the sweep of the value that it found, or of one that failed. */
  readonly threshold?: Threshold;
  /** Aggregates over all runs. */
  readonly evidence: Evidence;
}
