import type { ViolationTopics } from '../checkers/property.ts';
import type { PartLatencies } from '../metrics/availability/latency-parts.ts';
import type { LatencyRange } from '../metrics/availability/operation-latency.ts';
import type { RequestCount } from '../metrics/availability/requests.ts';
import type { Caveat } from '../metrics/caveats/caveat.ts';
import type { Sample } from '../metrics/metric.ts';
import type { MayStop } from '../scenario/scenario.ts';
import type { PendingTimer } from '../sim/time/timers.ts';
import type { Status } from '../sim/world.ts';
import type { FactSubject, Symptom } from '../verdicts/fact-details.ts';
import type { RemarkKind } from '../verdicts/kinds.ts';
import type { FactKind } from '../verdicts/table.ts';
import type { Verdict } from '../verdicts/verdicts.ts';
import type { HistoryEvent } from '../workloads/history.ts';

export type Counts = Readonly<Record<string, number>>;

/** The key in `RunResult.examined` for the main functions of async programs. */
export const MAIN_FUNCTIONS = 'main functions';

/** How far a user's program had got when the run ended. */
export interface ProgramEnd {
  readonly node: string;
  readonly role: string;
  readonly kind: 'test' | 'server' | 'unknown';
  readonly isFinished: boolean;
  /** For an unfinished program: whether it was past its start-up. */
  readonly isLoaded?: boolean;
  /** @internal For an unfinished program: true if it has reported a step of a protocol, as servers do. */
  readonly hasReported?: true;
  /** For an unfinished program: where it waited, such as `at client.js:5:8`. */
  readonly where?: string;
  /** For an unfinished test that was no longer running: whether a fault ended it, or it exited with a code other than 0. */
  readonly endedBy?: 'fault' | 'exit';
}

/** The result of one seed as plain data. Nodes are identified by name, and virtual times are in whole microseconds. */
export interface RunResult {
  readonly seed: number;
  readonly verdict: Verdict;
  /** The trace hash: 16 hexadecimal digits. */
  readonly hash: string;
  /** A hash of the client history and of the writes that crashes kept. It is omitted if the run passed. */
  readonly digest?: string | undefined;
  /** A hash that also covers all fields of messages, writes, timers and observations; null unless requested. */
  readonly payloadHash: string | null;
  readonly events: number;
  /** @internal The cost of the seed, including its extra time and controls; see `work.ts`. */
  readonly work?: number;
  readonly virtualTimeUs: number;
  readonly operations: { readonly ok: number; readonly fail: number; readonly info: number };
  readonly faults: readonly FaultEpisode[];
  readonly violations: readonly RunViolation[];
  /** The properties that could not be decided, with the reason. `isVacuous` means that too few operations succeeded. */
  readonly inconclusive: readonly UndecidedCheck[];
  /** The properties that had nothing to check, with the reason. Absent if there are none. */
  readonly idle?: readonly IdleCheck[];
  /**
   * What each safety property examined, such as `{ events: 12 }`. The entry `main functions` counts, by role, the nodes
   * in which an async program finished. Absent if the stored run did not record it.
   */
  readonly examined?: Readonly<Record<string, Counts>>;
  /** The kinds of observation that the nodes reported and some property needs, such as `apply`. Absent if none needs any. */
  readonly observed?: readonly string[];
  /** The programs that finished, and those that may be tests and did not. Absent if there are none. */
  readonly programs?: readonly ProgramEnd[];
  /** The real executables and libraries that native programs have loaded. Absent if the seed has passed. */
  readonly loadedCode?: readonly string[];
  /** @internal The elections, catch-ups and snapshots that servers reported. */
  readonly recoveries?: Counts;
  /** The number of client operations of each type. */
  readonly invoked: Counts;
  /** The number of successful client operations of each type. */
  readonly succeeded: Counts;
  /** Samples by metric name. */
  readonly metrics: Readonly<Record<string, readonly Sample[]>>;
  /** The samples that the metrics leave out, by the kind of omission. Absent if there are none. */
  readonly omitted?: Readonly<Record<string, readonly Sample['value'][]>>;
  /** What the run's figures cannot express, such as a service that was slow but not down. Absent if there is nothing. */
  readonly caveats?: readonly Caveat[];
  /** What became of the requests during each fault, and without faults. Absent if there were none. */
  readonly requests?: readonly RequestCount[];
  /** The rerun with shifted faults. Only the first seeds of a sweep have one. */
  readonly shifted?: ShiftedRun;
  /** The samples of `operation-latency` in microseconds. */
  readonly latencies: Float64Array;
  /**
   * The lowest, highest and mean latency in microseconds, or null if there are no samples. Results from earlier
   * versions omit the mean.
   */
  readonly latencyRange: LatencyRange | null;
  /** The same two for the parts of `operation-latency` that have samples. The ranges are keyed by metric. */
  readonly partLatencies?: readonly PartLatencies[];
  readonly partRanges?: Readonly<Record<string, LatencyRange>>;
  readonly marks: readonly string[];
  /**
   * For each `eventually` expectation, the time taken to satisfy it in each window, or null for a window in which it
   * was not satisfied. The list is empty if no window applied.
   */
  readonly eventually: readonly (readonly (number | null)[])[];
  /** For each `eventually` expectation, the deadlines that another fault interrupted. Absent if there are none. */
  readonly interrupted?: readonly InterruptedDeadlines[];
  /** For each of them, the other deadlines that had not been met when the run ended before them. Absent if there are none. */
  readonly unreached?: readonly number[];
  /** The number of completed operations in each equal time slice of the run, for a sparkline. */
  readonly answers: readonly number[];
  /** What reports say in words about this run. Absent if there is nothing to say. */
  readonly explanation?: RunExplanation;
  /** Unusually long periods without a response. */
  readonly outages?: readonly ClientOutage[];
  /** If the run ended during a recovery: when its extra time saw the service answer again. */
  readonly resumedUs?: number;
  /** If the scenario has `regions` or `options` for single nodes: how often each node took over as the leader. */
  readonly leaders?: Readonly<Record<string, number>>;
  /** Probable errors in the protocol's code or definition, such as a misspelled role. Absent if there are none. */
  readonly warnings?: readonly string[];
  /** The warnings and notes about this seed. Absent if there are none. */
  readonly facts?: readonly RunFact[];
  /** @internal Like `eventually`, for the properties in `expect.implied`. Absent if none had an outcome. */
  readonly impliedOutcomes?: RunResult['eventually'];
  /** @internal In a hunt, the properties that had something to examine. */
  readonly exercised?: readonly string[];
  /** @internal In a hunt, set if the run is of another version of its generated scenario. */
  readonly version?: 'screening' | 'confirmation';
  /** @internal In a hunt, the kinds of scenario that this seed would have had, if they had fitted the fixed fields. */
  readonly droppedKinds?: readonly string[];
  /** The value of `expect.mayStop` that would accept what has stopped in this seed. Absent if none is needed. */
  readonly mayStop?: MayStop;
}

export type Extent = 'everything' | 'type' | 'key' | 'client';

export interface IdleCheck {
  readonly property: string;
  readonly why: string;
  /** Default: `property`. */
  readonly subject?: FactSubject | undefined;
}

export interface UndecidedCheck extends IdleCheck {
  /** The row in docs/reference/diagnostics.md. Default: `undecided`. */
  readonly kind?: FactKind | undefined;
  readonly isVacuous?: true;
  /** How long a late recovery took. */
  readonly tookUs?: number;
}

/** Something that a seed has shown about a check. `kind` names its row in docs/reference/diagnostics.md. */
export interface RunFact {
  readonly kind: RemarkKind;
  readonly property: string;
  readonly message: string;
  /** Default: `property`. */
  readonly subject?: FactSubject | undefined;
  /** @internal How the clients saw a service stop. */
  readonly symptom?: Symptom | undefined;
  /** @internal How much of the service has stopped for good. */
  readonly extent?: Extent;
  /** @internal The check would have covered everything if the clients had used fewer keys. */
  readonly hasTooManyKeys?: true | undefined;
}

export interface RunExplanation {
  /** What kept the cluster from working when a liveness property failed, or else during most of the longest outage. */
  readonly obstacle?: string | undefined;
  /** The setting that explains why a liveness property failed. */
  readonly setting?: string | undefined;
  /** True if the permanent faults exceed what the protocol declares that it tolerates. */
  readonly exceedsTolerance?: boolean | undefined;
  /** The time of the first decision, if no ballot started within `expect.outageThreshold`. */
  readonly lateDecisionUs?: number | undefined;
  /** For a failure detector, the first few suspicions of running nodes, such as `n2 suspected n1`. */
  readonly falseSuspicions?: readonly string[] | undefined;
}

/** A rerun of a seed in which every scripted fault starts later. */
export interface ShiftedRun {
  /** The delay of the last fault. Earlier ones may have moved less. */
  readonly byUs: number;
  /** The width of the range from which the shift was chosen. */
  readonly spanUs: number;
  /** The values of the rerun's samples, by metric. */
  readonly samples: Readonly<Record<string, readonly Sample['value'][]>>;
  /** The command that replays the rerun. It is set if the rerun misses a bound, and the shift has prolonged no fault. */
  readonly replay?: string;
}

/** A period in which a client waited and received no response. */
export interface ClientOutage {
  /** The affected client, or null if the outage affected all clients. */
  readonly client: string | null;
  /** The type of operation for which that client waited. */
  readonly operation?: string;
  readonly fromUs: number;
  readonly lengthUs: number;
  /** True if the outage was still in progress at the end of the run. */
  readonly goesOn: boolean;
}

/** One firing of one fault entry. */
export interface FaultEpisode {
  readonly id: number;
  /** The path of the fault entry in the scenario, such as `faults[0]`. */
  readonly entry: string;
  readonly verb: string;
  readonly nodes: readonly string[];
  readonly startUs: number;
  /** The end time, or null if the fault never ended. */
  readonly endUs: number | null;
  /** How long the fault waited for a node to hold its target role. */
  readonly waitedUs: number;
  /** For a random fault with a trigger, the 1-based number of the matching event at which it fired. */
  readonly match?: number;
  /** How often a `reconfigure` request was sent again, if it was. */
  readonly retries?: number;
  /** Set if the fault had no observable effect, such as a cut link that no message used. */
  readonly noEffect?: true;
  /** Set if the fault started after every test had ended, and no test ran again. */
  readonly afterTests?: true;
}

/** A violation of a property in a run. */
export interface RunViolation {
  readonly property: string;
  readonly kind: 'safety' | 'liveness' | 'error';
  /** True if the scenario lists the property under `violated`, or the finding under `known`. */
  readonly expected: boolean;
  /** Set if the scenario lists the finding under `known`. */
  readonly known?: true;
  /** For an exception or an exit: its message without numbers, and its top frame. Reports group failures by it. */
  readonly cause?: string;
  /** @internal As in `Finding`. */
  readonly window?: string;
  readonly atUs: number;
  readonly nodes: readonly string[];
  readonly message: string;
  /** The state of each server at that time, by name; null if the server was down. */
  readonly status: Readonly<Record<string, Status | null>>;
  /** @internal For a liveness violation in a recorded run, the pending timers of each server. */
  readonly timers?: Readonly<Record<string, readonly PendingTimer[]>>;
  /** In a recorded run, the events that the property cites as evidence for the violation. */
  readonly evidence?: readonly { readonly node: string; readonly atUs: number }[];
  /** The index of the replicated log entry that the violation concerns, if the property states one. */
  readonly logIndex?: number;
  /** @internal As in `Violation`, with ballots in the form that they have in the trace. */
  readonly topics?: ViolationTopics;
  /** For a liveness violation: none of the listed nodes is waiting for a message. */
  readonly awaitsNoMessage?: boolean;
  /** @internal How much of the service has stopped for good. Shrinking preserves this. */
  readonly extent?: Extent | undefined;
}

/** One event in the trace of a recorded run. */
export interface TraceRow {
  readonly timeUs: number;
  readonly kind: string;
  readonly node: string | null;
  readonly [field: string]: unknown;
}

/** The `intercepted` field of a `fault` row: the message that a `message` fault matched, and what the fault did to it. */
export interface Intercepted {
  readonly from: string;
  readonly to: string;
  readonly message: { readonly type: string };
  readonly action: 'drop' | 'duplicate' | 'delay' | 'hold';
  /** The extra delay, or 0 for other actions. */
  readonly delayUs: number;
}

/** The data that `--history` and `--trace` write for a single run. */
export interface RunRecord {
  readonly history: readonly HistoryEvent[];
  readonly trace: readonly TraceRow[];
  /** @internal Set if the trace lacks rows of its window. A run that records from this time has them all. */
  readonly missingFromUs?: number;
}

/** The deadlines of one expectation before which another fault started. One that is not met is waived. */
export interface InterruptedDeadlines {
  readonly met: number;
  readonly waived: number;
}
