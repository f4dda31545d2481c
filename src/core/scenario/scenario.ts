import type { PropertyDefinition } from '../checkers/property.ts';
import type { FaultEntry, NemesisPlan } from '../faults/fault.ts';
import type { Operation } from '../models/model.ts';
import type { BugDefinition, ProtocolDefinition } from '../protocol/definition.ts';
import type { GivenState, ServerState } from '../protocol/examples.ts';
import type { OutageCauses } from '../protocol/outage-causes.ts';
import type { PresetInput } from '../protocol/presets/caveats.ts';
import type { MembershipChange } from '../sim/membership.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import type { ClientsPlan } from '../workloads/workload.ts';
import type { Regions, ServerPlan, SystemInUse } from './cluster-plan.ts';
import type { Find } from './find.ts';
import type { Answer } from './sections/examples/answer.ts';
import type { Problem } from './text/problem.ts';

export type { NemesisEntry, NemesisPlan } from '../faults/fault.ts';

/** One validated variant of a scenario file, with all defaults applied. A scenario and a seed determine a run. */
export interface Scenario {
  readonly name: string;
  readonly about: string | null;
  /** The release that saved the scenario as a regression. */
  readonly savedBy?: string;
  /** Labels for `run --tag`; omitted if there are none. */
  readonly tags?: readonly string[];
  /** Set if sweeps skip this scenario and report it as skipped. */
  readonly skip?: { readonly reason: string | null };
  /** The path as given on the command line, with forward slashes. */
  readonly file: string;
  /** The artifact from which the scenario was read, if any. `file` then need not exist. */
  readonly artifact?: string;
  readonly variant: string | null;
  /** The scenario's variant (under the path `variant`) and its matrix values. */
  readonly axes: readonly Axis[];
  /** @internal For a variant: how many variants its file has, and the dotted paths that any of them sets. */
  readonly variants?: { readonly count: number; readonly paths: readonly string[] };
  /** @internal Set if the variant comes from `drills`, which is then its last axis. */
  readonly drill?: Drill;
  /** Set if a sweep first searches for the value of a setting. */
  readonly find?: Find;
  /** The values that `--set` and variants overrode, as strings, keyed by dotted path. */
  readonly overrides: Readonly<Record<string, string>>;
  /** The subset of `overrides` that came from `--set`. */
  readonly flags: Readonly<Record<string, string>>;
  readonly protocol: ProtocolDefinition;
  /** Parsed values of the protocol's options. */
  readonly options: Readonly<Record<string, unknown>>;
  /** @internal Set if the default times of the protocol can be scaled. Those of a preset or a protocol file cannot. */
  readonly isScalable?: true;
  /** @internal Set if the default times of the protocol are scaled. */
  readonly timeScale?: TimeScale;
  /** The name of the preset that supplied the options, if any. */
  readonly preset?: string;
  /** @internal The preset's settings, and the names of the protocol's options that the scenario sets beside them. */
  readonly presetInput?: PresetInput;
  /** @internal The registry's explanations of outages, for each family of protocols. */
  readonly outageCauses?: readonly OutageCauses[];
  /** The options in which a fixed role differs from `options`. */
  readonly roleOptions?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** The field `ready` of each role that has one, where `node` stands for servers without a role. */
  readonly startsFirst?: Readonly<Record<string, string>>;
  /** The field `after` of each role that has one. */
  readonly startsAfter?: Readonly<Record<string, readonly string[]>>;
  /** The real products that the scenario runs, if any. */
  readonly systems?: readonly SystemInUse[];
  /** The programs of those products, with their versions. */
  readonly software?: readonly string[];
  /** How long a recovery may take, if those products or the protocol's own formula determine it. */
  readonly recoveryUs?: Microseconds;
  /** How long the slowest correct recovery takes, if the protocol has a formula for it. */
  readonly slowestRecoveryUs?: Microseconds;
  /** @internal The time that the default limits allow for the timeouts of the servers. */
  readonly slowestAllowanceUs?: Microseconds;
  /** Per-node option overrides, keyed by node name. Omitted if there are none. */
  readonly nodeOptions?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly bug: BugDefinition | null;
  /** The servers in order, named `n1…nN` or after their fixed role. Servers that faults add come last. */
  readonly nodes: readonly ServerPlan[];
  readonly clients: ClientsPlan;
  readonly network: LinkPlan & {
    readonly links: readonly LinkRule[];
    /** Latencies between regions. Rules in `links` take precedence. Omitted if there are none. */
    readonly between?: readonly LinkRule[];
    /** The bandwidth of each link in bytes per second. Omitted if it is unlimited. */
    readonly bandwidth?: number;
    /** @internal With `between`: the nodes and clients that have the latencies of each region. */
    readonly sites?: Regions;
  };
  /** The names of the nodes and clients in each region. Omitted if there are no regions. */
  readonly regions?: Regions;
  readonly disk: {
    readonly sync: Distribution;
    readonly writeback?: boolean;
    readonly watchMappings?: boolean;
    readonly size?: number | null;
  };
  readonly clocks: { readonly offset: Distribution; readonly drift: Distribution };
  readonly run: {
    readonly forUs: Microseconds;
    readonly settleUs: Microseconds;
    /** @internal How many periods of the slowest timer the fault phase must cover. It is 0 if its length is written. */
    readonly periods?: number;
    /** @internal The factor for the protocol's default times, if the scenario writes one. */
    readonly timeScale?: number;
    /** @internal Set if the user has not written the length of the settle phase. */
    readonly hasDefaultSettle?: true;
    /** @internal Set if the scenario names no seeds, so that those of a project file apply. */
    readonly hasDefaultSeeds?: true;
    /** @internal The least time between the last start or end of a fault and the settle phase. */
    readonly quietUs?: Microseconds;
    readonly seeds: readonly SeedRange[];
    /** The start time in microseconds, sampled per node. */
    readonly start: Distribution;
    /** The role in which a node without a fixed role starts, if the scenario chooses it. */
    readonly startRole?: string;
    /** @internal True if the scenario does not give `start`, so that periodic timers get their phases from the seed. */
    readonly hasDefaultStart?: boolean;
    /** Set if periodic timers get their phases from the seed despite `given` or `steps`. */
    readonly timerPhases?: true;
    /** The roles whose programs must finish. If omitted, this is inferred from what the programs do. */
    readonly tests?: readonly string[];
    /** Set if time 0 is the start of the programs, even if they have `ready`. */
    readonly includesStartUp?: true;
  };
  /** @internal The state of the first `servers` servers at time 0, and the names of those that are down. */
  readonly given?: GivenState & {
    readonly servers: number;
    readonly down: readonly string[];
    /** For each server, the fields that the scenario has set. */
    readonly written: readonly ServerState[];
    /** False if the scenario says only which servers are down. */
    readonly hasContents: boolean;
    /** Answers the question whether the state can occur. */
    answer(): Answer;
  };
  /** The commands that the run takes first, with their lines in the file. */
  readonly steps?: readonly { readonly command: string; readonly line: number }[];
  readonly faults: readonly FaultEntry[];
  readonly nemesis: NemesisPlan | null;
  readonly expect: Expectations;
  /** The budgets for model checking. Scenarios that are built in code may omit them. */
  readonly explore?: ExplorePlan;
  /** Warnings from loading the scenario; omitted if there are none. */
  readonly warnings?: readonly Problem[];
}

/** @internal The factor by which the default times of a protocol are multiplied. */
export interface TimeScale {
  readonly factor: number;
  /** The time from which the factor follows, or null if `run.timeScale` gives it. */
  readonly roundTripUs: Microseconds | null;
  /** The defaults that the factor has changed, as a scenario would write them. */
  readonly defaults: Readonly<Record<string, string>>;
}

/** The search budgets for model checking. Each budget is a total across all nodes, and Infinity means unlimited. */
export interface ExplorePlan {
  readonly crashes: number;
  readonly pauses: number;
  readonly duplicates: number;
  /** The number of commands that clients may resend. */
  readonly retries: number;
  /** True if a prefix of the unsynced writes may survive a crash. */
  readonly tornWrites: boolean;
  /** The maximum number of times that each timer may fire, keyed by timer name. Unlisted timers use `otherTimers`. */
  readonly timers: Readonly<Record<string, number>>;
  readonly otherTimers: number;
  /** The commands of each client, in order. */
  readonly commands: readonly (readonly Operation[])[];
  /** The membership changes to explore. A simulated operator sends each change to the leader once. */
  readonly changes?: readonly { readonly change: MembershipChange; readonly node: string }[];
  /** @internal A mark to search for, or the fields that each server must have at the same time. */
  readonly reach?: string | readonly ServerState[];
  /** @internal True if the timers of only one server fire in each run. */
  readonly hasNoRivals?: boolean;
  /** @internal The fields that the scenario sets. `--outcomes` has its own defaults for the others. */
  readonly written?: readonly string[];
  /** If true, the exploration can pass even if the report lists unchecked items. */
  readonly allowUnchecked?: boolean;
  /**
   * Identifies which code is built in. Built-in code has already been tested for correct use of state, clocks and
   * randomness. Custom code gets additional checks.
   */
  readonly builtIn?: { readonly nodes: 'all' | 'inherited' | 'none'; readonly properties: readonly string[] };
}

/** @internal */
export interface Drill {
  /** A name such as `crash-leader`. */
  readonly name: string;
  /** What fails, such as `leader` or `region us`. It is null without a fault, and for a rollout, which is planned. */
  readonly point: string | null;
  /** The drills of the same kind that may strike the same server, because it has several roles. It includes this one. */
  readonly overlapping: readonly string[];
  /** The least length of a wait for the target's return. It is null in the healthy variant. */
  readonly longWaitUs: Microseconds | null;
  /** The kinds that `all` has left out, because the protocol does not tolerate them. */
  readonly omitted: readonly string[];
}

/** One dimension of the cross product of variants and matrix, and the scenario's value in that dimension. */
export interface Axis {
  /** `variant`, or a dotted path of the matrix. */
  readonly path: string;
  readonly value: string;
}

/** The behaviour of a directed link. */
export interface LinkPlan {
  readonly latency: Distribution;
  /** The loss probability. This field and the next two are probabilities from 0 to 1. */
  readonly loss: number;
  readonly duplicate: number;
  readonly corrupt: number;
  readonly fifo: boolean;
}

/** Overrides the network settings for matching links. `from` and `to` list node names, and null matches any node. */
export interface LinkRule extends Partial<LinkPlan> {
  readonly from: readonly string[] | null;
  readonly to: readonly string[] | null;
}

/** An inclusive range of seeds. */
export interface SeedRange {
  readonly first: number;
  readonly last: number;
}

/** The 1-based position of an expectation in its file. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The expectations of a scenario. `position` is null for expectations that apply by default. */
export interface Expectations {
  /** The safety properties, in order. Properties that do not apply to this protocol and workload are not checked. */
  readonly always: readonly {
    readonly property: string;
    readonly isJudged: boolean;
    readonly position: Position | null;
  }[];
  /** @internal True if `always` has the word `all`. */
  readonly listsAll?: true;
  readonly eventually: readonly EventuallyExpectation[];
  readonly sometimes: readonly { readonly mark: string; readonly position: Position | null }[];
  /** `scope` says whether the mark is also forbidden under the faults of a hunt. */
  readonly never: readonly {
    readonly mark: string;
    readonly position: Position | null;
    readonly scope?: 'every-scenario' | 'this-scenario';
  }[];
  readonly violated: readonly { readonly property: string; readonly position: Position | null }[];
  readonly metrics: readonly MetricExpectation[];
  /** The further goals of the extra time, which have no deadline. Omitted if there are none. */
  readonly implied?: readonly EventuallyExpectation[];
  /** The timing of the extra time, if it differs from that of the run. */
  readonly calmLatency?: Distribution;
  readonly calmSync?: Distribution;
  /** The time for which a run waits at least for a property without a deadline. */
  readonly leastWaitUs?: Microseconds;
  /** What need not work again after the faults. Omitted if everything must. */
  readonly mayStop?: MayStop;
  /** @internal True if the reader of the report cannot change the expectations, as in a lab. */
  readonly areFixed?: boolean;
  /** The findings that do not fail a seed. Omitted if there are none. */
  readonly known?: readonly { readonly text: string; readonly position: Position | null }[];
  /**
   * Set if the scenario has no safety property and sets `always` or `eventually` to an empty list. Such a scenario may
   * pass even if no check examined anything.
   */
  readonly isUnchecked?: true;
  /** The display names of the default properties that do not apply because of the protocol's options. Omitted if there are none. */
  readonly turnedOff?: readonly string[];
  /** @internal The checks that a report names if they get no verdict. */
  readonly usual?: readonly UsualCheck[];
  /** @internal The properties of features that the scenario does not use. A report neither counts nor misses them. */
  readonly unused?: readonly string[];
  /** A wait for service that is longer than this counts as an outage. */
  readonly outageThresholdUs: Microseconds;
}

/** @internal A setting that removes a check. */
export type Omission =
  | { readonly cause: 'options' | 'violated' | 'no-settle' | 'no-load' }
  | { readonly cause: 'list'; readonly field: 'always' | 'eventually' | 'implied' }
  | { readonly cause: 'lost-role'; readonly role: string }
  | { readonly cause: 'replaced'; readonly by: 'file' | 'variant' | 'flag' };

/** @internal A check that applies with default options, clients and a settle phase, or that an override has replaced. */
export interface UsualCheck {
  readonly name: string;
  readonly kind: 'safety' | 'liveness' | 'mark' | 'bound' | 'violation';
  /** Set if only this part of the check is meant, such as one deadline. */
  readonly part?: string;
  /** True for a liveness property that follows from what the nodes do, although nobody has declared it. */
  readonly isImplied?: boolean;
  /** The observations without which the check does not concern the nodes. See `areMet`. */
  readonly needs?: PropertyDefinition['needs'];
  /** The explanation, in case the scenario turns out to lack the check. */
  readonly omittedBy?: Omission | undefined;
}

/** The entries of `expect.mayStop`. Each waives something by itself. */
export interface MayStop {
  /** Any of `all`, `reads` and `updates`. */
  readonly classes: readonly string[];
  readonly operations: readonly string[];
  readonly keys: readonly string[];
  readonly clients: readonly string[];
  readonly servers: readonly string[];
}

/** A liveness property that must hold within a time bound after each matching event. */
export interface EventuallyExpectation {
  /** @internal The user has written its limit, in `within` or in the definition of the property. */
  readonly hasWrittenLimit?: true;
  /** @internal It has a duration in `within`, but no `after`. */
  readonly omitsAfter?: boolean;
  /** `progress`, `leader`, `all-decided`, `converged`, or the name of a protocol's liveness property. */
  readonly property: string;
  /** Infinite for `within: forever`. */
  readonly withinUs: Microseconds;
  /**
   * The event from which the time limit is measured: the start of the settle phase, the start of the run, or the start
   * or end of each fault with a given verb.
   */
  readonly after:
    | { readonly kind: 'settle' }
    | { readonly kind: 'start' }
    | { readonly kind: 'anytime' }
    | { readonly kind: 'fault'; readonly verb: string; readonly edge: 'start' | 'end' };
  readonly position: Position | null;
}

/** The bounds on a metric, where null means unbounded. If `stat` is not set, every sample must satisfy the bounds. */
export interface MetricExpectation {
  /** The name as written, such as `recovery-time.p99`. */
  readonly name: string;
  readonly metric: string;
  readonly stat: 'min' | 'mean' | `p${number}` | 'max' | null;
  /** Bounds use the metric's unit: milliseconds, a fraction from 0 to 1, or a count. */
  readonly atMost: number | null;
  readonly atLeast: number | null;
  /** If set, as a fraction such as 0.95, a bound on a percentile is inconclusive until its interval decides it. */
  readonly confidence?: number;
  readonly position: Position | null;
}
