import type { Model } from '../models/model.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../sim/message.ts';
import type { Replicas } from '../sim/replicated-logs.ts';
import type { World } from '../sim/world.ts';
import type { Outages } from './availability/outages.ts';
import type { Service } from './availability/service.ts';
import type { MeasuredWindow } from './availability/window.ts';
import type { MeasuredEpisode } from './measured-episode.ts';
import type { BallotsDefinition, ElectionsDefinition, Losses, TransactionsDefinition } from './measured-protocol.ts';
import { MeasuredByNodes } from './protocol/measured-by-nodes.ts';
import type { Statistics, Unit } from './statistics/statistics.ts';
import type { Disturbances } from './timeline/disturbances.ts';
import type { Failure } from './timeline/failures.ts';
import type { Incident } from './timeline/incidents.ts';
import { type MeasuredPeriod, NEVER } from './timeline/periods.ts';
import type { Fault, Timeline } from './timeline/timeline.ts';
import type { Vacancy } from './timeline/vacancies.ts';

/** What the built-in metrics need to know about a protocol. See `ProtocolDefinition` for the meaning of the fields. */
export interface MeasuredProtocol {
  readonly leaderRole: string | null;
  readonly singleLeader?: boolean;
  readonly singleRoles?: readonly string[];
  readonly roles?: Readonly<Record<string, number>>;
  readonly appointingRole?: string;
  readonly countedRole?: string;
  readonly retractsSuspicions?: boolean;
  readonly isDetector?: boolean;
  /** @internal */
  readonly declaresDeaths?: boolean;
  /** @internal */
  readonly observes?: readonly string[];
  readonly blocksInSyncs?: boolean;
  readonly replicatedLog: string | null;
  readonly acceptedMap?: string;
  readonly ballots?: BallotsDefinition;
  readonly elections?: ElectionsDefinition;
  readonly transactions?: TransactionsDefinition;
  readonly isHeartbeat?: (message: Message, type?: string) => boolean;
  readonly losses?: (world: World) => Losses;
  readonly metrics?: readonly MetricsDefinition[];
}

/**
 * One measurement. For time metrics, `value` is in microseconds. It is null (censored) if the run ended before the
 * measured event occurred, or if the end of a fault cut the measurement short.
 */
export interface Sample {
  readonly value: number | null;
  /** The ID of the sample's fault episode, or null if the sample applies to the whole run. */
  readonly fault: number | null;
  /**
   * For a censored time, how long it had lasted when observation ended. A censored sample without this field exceeds
   * every upper bound, and is not known to meet any lower bound.
   */
  readonly observedUs?: Microseconds;
  /** Set if the time is censored because a fault ended before the system had dealt with it. */
  readonly isCutShort?: true;
  /** @internal The value if the service worked whenever nothing showed its state. It is set only if that is better. */
  readonly bestCase?: number;
  /** The period whose length gives `value`, or `observedUs` if the sample is censored. */
  readonly period?: MeasuredPeriod;
  /** @internal For `lost-writes`, describes the lost write that was acknowledged first. */
  readonly firstLost?: string;
}

/** Stands for the fault entry of samples that belong to no fault. */
export const NO_FAULT = '';

/** A metric's unit, description and presentation. Only `unit` and `about` are required. */
export interface MetricDefinition {
  /** If the unit is `ms`, samples are stored as integer microseconds. Metric bounds and reports use milliseconds. */
  readonly unit: Unit;
  readonly about: string;
  /**
   * Increment the revision when a change to the metric's definition would produce a different value for the same run.
   * Reports record the revision, and values from different revisions are never combined. The default is 1.
   */
  readonly revision?: number;
  /** What a rate is per, in addition to its unit. Reports print `per pair of nodes` for the value `pair of nodes`. */
  readonly per?: string;
  /** True if higher values are better. The default is false. */
  readonly moreIsBetter?: boolean;
  /** Synonyms of the metric's name. If a scenario uses a synonym, the error message suggests this metric. */
  readonly words?: readonly string[];
  /** Selects the protocols for which the metric is measured. By default, it is measured for all protocols. */
  readonly appliesTo?: (protocol: MeasuredProtocol) => boolean;
  /**
   * Makes this metric an alias that has no samples of its own. The alias resolves to the first listed metric that has
   * samples in any seed.
   */
  readonly firstOf?: readonly string[];
  /**
   * If true, only verbose reports print the metric. The value can also be a function that receives the statistics of
   * all metrics.
   */
  readonly isDetail?: boolean | ((measured: Readonly<Record<string, Statistics>>) => boolean);
  /**
   * Makes one statistic of the metric a main figure, which every reporter shows. The figures with the lowest rank come
   * first.
   */
  readonly mainFigure?: { readonly rank: number; readonly statistic: 'p50' | 'mean' | 'max' };
  /** @internal Like `mainFigure`, but only for comparisons of variants and with baselines. */
  readonly furtherFigure?: MetricDefinition['mainFigure'];
  /**
   * Describes how the per-fault report tables show this metric. This field applies to metrics that measure a time after
   * a fault.
   */
  readonly afterFault?: {
    readonly about: (leaderRole: string) => string;
    /** @internal The description under a fault that only degrades. */
    readonly ifDegraded?: string;
    /** @internal The description in a scenario without client operations. */
    readonly withoutClients?: string;
    /** What a censored sample means, if the end of the run is not its only cause. */
    readonly ifCensored?: string;
    /**
     * Set if the metric is derived from client responses, which limits its resolution to the interval between
     * responses.
     */
    readonly isBetweenAnswers?: true;
  };
  /** True if the metric only explains another one. `compare` skips it, so that one change is not tested several times. */
  readonly isBreakdown?: boolean;
  /** @internal The metric that includes this one. A comparison tolerates a worse part if that total is no worse. */
  readonly partOf?: string;
  /** @internal For a time between events, their rate. Its inverse estimates the mean even if samples are censored. */
  readonly inverseOf?: string;
  /** Marks a rate that is sampled per fault. Reports show it as `name`, beside the metric `baseline`. */
  readonly duringFault?: { readonly name: string; readonly baseline: string };
  /**
   * Selects the outages that reports show when the metric violates its bound. `client` is null for an outage that
   * affects all clients.
   */
  readonly outages?: (outage: { readonly client: string | null }) => boolean;
  /**
   * If the metric is a success rate, this function selects the measured operations by name. If the metric violates its
   * bound, reports show the first selected operation that did not succeed.
   */
  readonly operations?: (f: string) => boolean;
}

/** A metric with its name. */
export interface Metric extends MetricDefinition {
  readonly name: string;
}

/** @throws Error if no metric has this name */
export function metricNamed(name: string, metrics: readonly Metric[]): Metric {
  const found = metrics.find((metric) => metric.name === name);
  if (found === undefined) throw new Error(`unknown metric ${name}`);
  return found;
}

const UNRANKED = { rank: Number.MAX_SAFE_INTEGER, statistic: 'p50' } as const;

/** @internal The position of a metric among the figures of a report, and the statistic that stands for it. */
export function rankingOf(metric: MetricDefinition | undefined): NonNullable<MetricDefinition['mainFigure']> {
  return metric?.mainFigure ?? metric?.furtherFigure ?? UNRANKED;
}

/** For a time between events, its mean in milliseconds as the inverse of their rate. Otherwise, or without events, null. */
export function estimatedMeanOf(metric: Metric, measured: Readonly<Record<string, Statistics>>): number | null {
  const perSecond = metric.inverseOf === undefined ? null : measured[metric.inverseOf]?.mean;
  return perSecond ? 1000 / perSecond : null;
}

/** The context in which a meter is created at the start of a run. */
export interface MetricsContext {
  readonly world: World;
  readonly protocol: MeasuredProtocol;
  /** The clients' data model; null if there are no clients. */
  readonly model: Model | null;
  /**
   * Returns a listener that several metrics of a run share. The listener is created on first use, and receives each
   * event before the metrics do.
   */
  shared<T extends Listener>(name: string, create: (world: World) => T): T;
}

/** The data available at the end of a run. */
export interface MeasuredRun {
  readonly endUs: Microseconds;
  /** When the settle phase started. */
  readonly settleStartUs: Microseconds;
  /** @internal What the run recorded. The next fields are derived from it and from the clients' operations. */
  readonly timeline: Timeline;
  /** @internal */
  readonly vacancies: readonly Vacancy[];
  /** @internal */
  readonly failures: readonly Failure[];
  /** @internal */
  readonly disturbances: Disturbances;
  /** @internal */
  readonly incidents: readonly Incident[];
  /** The faults that fired, in order. */
  readonly episodes: readonly MeasuredEpisode[];
  /**
   * For each fault, the time by which every member had stored all log entries that were committed when the fault ended.
   * This field is null if the protocol has no replicated log.
   */
  readonly caughtUp?: ReadonlyMap<number, Microseconds> | null;
  /** For each fault in `caughtUp`, the member that caught up last. */
  readonly lastToCatchUp?: ReadonlyMap<number, NodeId> | undefined;
  /** @internal For each fault in `caughtUp`, the replicas that it waited for, and the spares. */
  readonly replicasAfter?: ReadonlyMap<number, Replicas> | undefined;
  /** @internal How long a detector may need to suspect a node, if it declares that. */
  readonly suspectsWithinUs?: Microseconds | undefined;
  readonly service: Service;
  /** The operations that the rates and the latency cover. */
  readonly window: MeasuredWindow;
  readonly outages: Outages;
  /** A fault is tolerated if service is down for at most this long. */
  readonly boundUs: Microseconds;
  /** The clients' timeout per attempt. */
  readonly attemptUs: Microseconds;
  /** Whether a safety property was violated. */
  readonly unsafe: boolean;
}

/** The samples of a run. A plain value is a sample that is not attributed to a fault. */
export type Samples = readonly (Sample | Sample['value'])[];

/** Observes one run and returns its samples at the end. A metric may have no samples. */
export interface Meter<Name extends string = string> {
  samples(run: MeasuredRun): { readonly [K in Name]?: Samples };
}

/** Metrics that are measured together. */
export interface MetricsDefinition {
  readonly metrics: Readonly<Record<string, MetricDefinition>>;
  /** Creates the meter for one run of a protocol to which at least one of the metrics applies. */
  create(context: MetricsContext): Meter;
}

/**
 * Defines a group of metrics and the listener that measures them in a run.
 *
 *     defineMetrics({ rounds: { unit: 'count', about: 'Completed rounds.' } }, () => new Rounds())
 *
 * Without a listener, nodes report the values themselves: `this.measure('rounds', 3)`.
 */
export function defineMetrics<Name extends string>(
  metrics: Readonly<Record<Name, MetricDefinition>>,
  create: (context: MetricsContext) => Meter<Name> = (context) =>
    new MeasuredByNodes(Object.keys(metrics) as Name[], context),
): MetricsDefinition {
  return { metrics, create };
}

/** Returns the metrics of all definitions as one list, and adds a `name` field to each metric. */
export function metricsIn(definitions: readonly MetricsDefinition[]): readonly Metric[] {
  return definitions.flatMap(({ metrics }) => Object.entries(metrics).map(([name, metric]) => ({ name, ...metric })));
}

/** Definition revisions by metric name. A metric that is not listed has revision 1. */
export type MetricRevisions = Readonly<Record<string, number>>;

export function revisionsOf(metrics: readonly Metric[]): MetricRevisions {
  return Object.fromEntries(metrics.flatMap(({ name, revision = 1 }) => (revision === 1 ? [] : [[name, revision]])));
}

/** The names of the metrics whose definitions differ between two reports, in alphabetical order. */
export function revisedBetween(a: MetricRevisions, b: MetricRevisions): readonly string[] {
  return Object.keys({ ...a, ...b })
    .filter((name) => (a[name] ?? 1) !== (b[name] ?? 1))
    .sort();
}

/** The time from a start to an event. If the event is `NEVER`, the sample is censored at the end of the run. */
export function timeSample(
  start: { readonly fromUs: Microseconds; readonly fault: Pick<Fault, 'id'> | null },
  eventUs: Microseconds,
  endUs: Microseconds,
): Sample {
  const isFinished = eventUs !== NEVER;
  const untilUs = isFinished ? eventUs : Math.max(start.fromUs, endUs);
  return periodSample({ fromUs: start.fromUs, untilUs }, start.fault?.id ?? null, isFinished);
}

/** The length of a period as a sample. It is censored if observation ended before the period did. */
export function periodSample(measured: MeasuredPeriod, fault: number | null, isFinished = true): Sample {
  // The argument may be a larger object, such as a vacancy, which a result must not keep.
  const { fromUs, untilUs, excludedUs = 0, client } = measured;
  const period = { fromUs, untilUs, ...(excludedUs > 0 && { excludedUs }), ...(client !== undefined && { client }) };
  const lengthUs = measuredLengthOf(period);
  return isFinished ? { value: lengthUs, fault, period } : { value: null, fault, observedUs: lengthUs, period };
}

/** Turns a finished time into a lower limit, because the system would have needed longer if its fault had lasted. */
export function cutShortIf(isCutShort: boolean, sample: Sample): Sample {
  const { value } = sample;
  return isCutShort && value ? { ...sample, value: null, observedUs: value, isCutShort } : sample;
}

/** The time of a vacancy, or of a part of it. It is a lower limit if the end of a fault cut that part short. */
export function vacancySample(
  vacancy: Vacancy,
  eventUs: Microseconds,
  endUs: Microseconds,
  fromUs: Microseconds = vacancy.fromUs,
): Sample {
  const { fault, cutShortUs = NEVER } = vacancy;
  return cutShortIf(fromUs <= cutShortUs && cutShortUs <= eventUs, timeSample({ fromUs, fault }, eventUs, endUs));
}

export function measuredLengthOf({ fromUs, untilUs, excludedUs = 0 }: MeasuredPeriod): Microseconds {
  return untilUs - fromUs - excludedUs;
}

/** Returns a list that holds one sample, or an empty list if the value is null. */
export function ifAny(value: number | null): Samples {
  return value === null ? [] : [value];
}
