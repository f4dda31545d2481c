import type { MeasuredRun, MetricsContext, Sample } from './metric.ts';

export type Values = readonly Sample['value'][];

/** A kind of event that the definition of a metric leaves out. `omissions.ts` lists them all. */
export interface Omission {
  /** The key in a run's result. */
  readonly name: string;
  readonly metrics: readonly string[];
  /** Completes a sentence whose subject is the metric. */
  readonly what: string;
  /** A metric that measures these events. If a scenario lists it, the omission is not reported. */
  readonly coveredBy?: string;
  /** The advice if no metric measures the events. */
  readonly remedy?: string;
  /** If true, the events have ended at an unknown time, so the report gives no value for them. */
  readonly hasNoValue?: true;
  /** If true, the default report would mislead, so the omission is reported even without a bound. */
  readonly isAlwaysReported?: true;
  /**
   * Why the metric differs from what the user meant, unless that follows from its definition. `unobserved` events have no
   * known length. For `settle-phase`, the samples of the fault phase replace the metric's instead of adding to them.
   */
  readonly cause?: 'unobserved' | 'settle-phase';
  /**
   * What the measured values are, unless they are further samples. A `doubt` is the worst possible value, which stands
   * for one that the run does not show.
   */
  readonly shows?: 'lower-limit' | 'doubt';
  /** If true, one seed without the omission has tested the bound, so nothing is reported. */
  readonly needsEverySeed?: true;
  /** Returns the samples that the metrics would have if they included the events. */
  measure(run: MeasuredRun, context: MetricsContext, samples: Readonly<Record<string, readonly Sample[]>>): Values;
}
