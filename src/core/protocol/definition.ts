import type { LivenessMonitor } from '../checkers/liveness/monitor.ts';
import type { LivenessProperty } from '../checkers/liveness/property.ts';
import type { View } from '../checkers/liveness/view.ts';
import type { PropertyDefinition } from '../checkers/property.ts';
import type {
  BallotsDefinition,
  ElectionsDefinition,
  Losses,
  TransactionsDefinition,
} from '../metrics/measured-protocol.ts';
import type { MetricsDefinition } from '../metrics/metric.ts';
import type { Model } from '../models/model.ts';
import type { Fields } from '../options/fields.ts';
import type { Lie } from '../sim/lie.ts';
import type { Handlers, Message, Microseconds, NodeId, Timeouts } from '../sim/message.ts';
import type { Host, Process } from '../sim/node.ts';
import type { Capacity } from '../sim/node-plan.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import type { Status, World } from '../sim/world.ts';
import type { WorkloadDefinition } from '../workloads/workload.ts';
import type { ExamplesDefinition } from './examples.ts';
import type { PictureDefinition } from './picture-definition.ts';
import type { Timing } from './timing.ts';

/** A node class. The engine creates a new instance at every start and restart. */
export type NodeClass = new (host: Host) => Process;

/** A well-known bug planted in a subclass, and the property that must detect it. */
export interface BugDefinition {
  /** A kebab-case name. */
  readonly name: string;
  readonly about: string;
  readonly source: string;
  /** The property that must be the first to report a violation when this bug is enabled. */
  readonly caughtBy: string;
  /** The bundled scenario that demonstrates the bug, as a file name without its extension. */
  readonly shownBy?: string;
  /** @internal The scenario fields without which the bug has no effect. A hunt adds those that the scenario omits. */
  readonly huntedWith?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** The node class that replaces the correct implementation, or one class per fixed role. */
  readonly node: NodeClass | Readonly<Record<string, NodeClass>>;
}

/** An entry in `monitors`. This interface is an older form of `LivenessProperty` that is still supported. */
export interface MonitorDefinition {
  readonly about: string;
  readonly create: (world: World) => LivenessMonitor;
}

/** The parts of a scenario's environment that a protocol's options should be consistent with. */
export interface Surroundings {
  /**
   * The number of nodes (counting only `countedRole` if it is set), or null if the scenario gives a separate count for
   * each role.
   */
  readonly nodes: number | null;
  /** @internal The fixed role of each server. */
  readonly roles?: readonly (string | null)[];
  /** The minimum and maximum message latency over all links. The maximum is Infinity if latency is unbounded. */
  readonly latency: { readonly minUs: Microseconds; readonly maxUs: Microseconds };
  /** True if any link loses or corrupts messages even without faults. */
  readonly isLossy: boolean;
  readonly sync: Distribution;
  /** The time limit of each liveness property that the scenario requires, by name. */
  readonly eventually: Readonly<Record<string, Microseconds>>;
}

/** @internal The options under `protocol`, and those of each node that has its own. */
export type OptionsOfNodes = readonly Readonly<Record<string, unknown>>[];

/** @internal What a recovery depends on, besides the protocol's options. */
export interface ClusterScale {
  readonly servers: number;
  /** The mean on the slowest link. */
  readonly roundTripUs: Microseconds;
  /** Infinity if the bandwidth is unlimited. */
  readonly bytesPerSecond: number;
}

/**
 * A fault that never heals. With `minority-down`, as many nodes are down as the protocol tolerates. With `link-cut`,
 * the link between two nodes is cut. With `one-way-cut`, a node can send messages but receives none. With
 * `slow-network`, a few message delays add up to more than the protocol's timeout.
 */
export type PersistentFault = 'minority-down' | 'link-cut' | 'one-way-cut' | 'slow-network';

/** @internal Progress needs a running node of the role `from` that reaches enough running nodes of the role `to`. */
export interface LeastCluster {
  /** What the protocol tolerates, for `explain`. */
  readonly about: string;
  /** The clause with which a note says that the need is not met. */
  readonly lack: string;
  /** Without a role, every member counts. */
  readonly from?: string;
  readonly to?: string;
  enough(size: number, options: Readonly<Record<string, unknown>>): number;
}

/**
 * How a Go package is built. `maelstrom` and `sockets` patch Go's runtime for the wire protocol of that name.
 * `unmodified` uses the Maelstrom protocol and leaves Go's runtime unchanged.
 */
export type GoBuild = 'maelstrom' | 'sockets' | 'unmodified';

/** The source files of nodes that are async programs. Paths are relative to the file that lists them. */
export interface AsyncPrograms {
  /** The program, or one program per role. */
  readonly main: string | Readonly<Record<string, string>>;
  /** Substitutes for imported modules. Use null for a module that the program imports but never calls. */
  readonly replace: Readonly<Record<string, string | null | false>>;
}

/** Describes a protocol to the validator, the runner, the checkers, the reports and `explain`. */
export interface ProtocolDefinition {
  readonly name: string;
  readonly about: string;
  /** The papers and sections that the protocol follows. */
  readonly source: string;
  /**
   * The node class, or one class per fixed role. With fixed roles, `nodes: 3` in a scenario means three nodes of
   * `countedRole` and one of each other role.
   */
  readonly node: NodeClass | Readonly<Record<string, NodeClass>>;
  /**
   * The default number of nodes per fixed role, in numbering order. Without `countedRole`, roles are assigned only if
   * the scenario gives counts by role, and a plain count creates nodes `n1`, `n2`, … with no fixed role.
   */
  readonly roles?: Readonly<Record<string, number>>;
  readonly countedRole?: string;
  /** Fixed roles that at most one node may have, because other nodes rely on a single authority. */
  readonly singleRoles?: readonly string[];
  /**
   * Fixed roles, besides the counted role, that work with any number of nodes. `hunt` sometimes starts two or three
   * nodes with such a role. Every other role keeps the count that `roles` gives it.
   */
  readonly scalableRoles?: readonly string[];
  /**
   * The fixed role that appoints the leader. Default: the first of `singleRoles`.
   */
  readonly appointingRole?: string;
  /**
   * Names of options, roles, messages and coverage marks that `hunt` leaves out of the scenarios that it generates,
   * such as an option that makes sense only for single nodes.
   */
  readonly notFuzzed?: readonly string[];
  /**
   * External services that nodes can find with `nodesOf(name)`. Clients do not call these services, and faults do not
   * affect them.
   */
  readonly services?: Readonly<Record<string, NodeClass>>;
  /**
   * The fixed role that clients contact first. Clients learn about other nodes from redirects. If the scenario has no
   * node with this role, clients know every node that serves requests.
   */
  readonly entryRole?: string;
  /** The default number of nodes. */
  readonly nodes: number;
  /**
   * The roles that nodes enter and leave at run time, which faults can use to select their targets. Nodes start in the
   * first role that is not `leaderRole`.
   */
  readonly heldRoles: readonly string[];
  /**
   * Returns the held roles that some node has in a healthy cluster of this many counted nodes, with the leader first.
   * `drills` fails each of them. Default: `leaderRole`, and `follower` or else the role in which nodes start.
   */
  readonly standingRoles?: (options: Readonly<Record<string, unknown>>, nodes: number) => readonly string[];
  /**
   * Returns the roles that a node has permanently in addition to its current role, given the options and its zero-based
   * index.
   */
  readonly plays?: (options: Readonly<Record<string, unknown>>, index: number) => readonly string[];
  /**
   * The role that leads the protocol (leader, primary or coordinator). Detection and failover times are measured for
   * this role.
   */
  readonly leaderRole: string | null;
  /** At most one server may act as leader at a time. Enables the metrics for overlapping leaders and failover phases. */
  readonly singleLeader?: boolean;
  readonly options: Fields;
  /** @internal */
  readonly timing?: Timing;
  /** The names of the messages that nodes receive, and the names of their timers. */
  readonly receives: Readonly<Record<string, true>>;
  readonly timers: Readonly<Record<string, true>>;
  /** The coverage marks that nodes may record, each with a description. */
  readonly marks: Readonly<Record<string, string>>;
  /**
   * Returns a node's limits for jobs started with `Node.work`, as integers `{ workers, queue }`. By default, a node
   * runs one job at a time and has an unbounded queue.
   */
  readonly capacity?: (
    options: Readonly<Record<string, unknown>>,
  ) => Readonly<Partial<Record<keyof Capacity, unknown>>>;
  /**
   * Makes links behave like TCP connections, unless a scenario sets `network: { fifo: false }`. Messages arrive once
   * and in order, or else the connection breaks and both endpoints receive `onDisconnect(peer)`.
   */
  readonly links?: 'connections';
  /** The names of the cells, logs and maps that nodes store on disk. */
  readonly disk: readonly string[];
  /** The protocol's safety properties. The workload contributes additional properties. */
  readonly properties: readonly PropertyDefinition[];
  /**
   * Returns the names of the safety properties that hold under the parsed options. This list is the default for
   * `expect.always`. If the function is omitted, all properties apply, including those of the workload.
   */
  readonly promises?: (options: Readonly<Record<string, unknown>>) => readonly string[];
  /**
   * The names of the safety properties that can be checked only if nodes make optional reports. With `always: all`,
   * these properties are checked, but missing reports do not make a sweep inconclusive. If a scenario names one of
   * these properties explicitly, the reports are required.
   */
  readonly checkedIfReported?: readonly string[];
  /**
   * The names of the liveness properties that must hold after the settle phase begins, unless the scenario overrides
   * them.
   */
  readonly liveness: readonly string[];
  /**
   * Returns the liveness properties that hold under these options. If the function is omitted, all liveness properties
   * apply.
   */
  readonly promisesEventually?: (options: Readonly<Record<string, unknown>>) => readonly string[];
  /** @internal Names the option that bounds the drift of clocks, or returns null if safety does not depend on clocks. */
  readonly driftBound?: (options: Readonly<Record<string, unknown>>) => string | null;
  /** Returns warnings about options that conflict with each other or with the scenario's environment. */
  readonly warnings?: (options: Readonly<Record<string, unknown>>, surroundings: Surroundings) => readonly string[];
  /** @internal Returns notes about options that cost time, but from which the protocol recovers by itself. */
  readonly optionNotes?: (options: Readonly<Record<string, unknown>>, surroundings: Surroundings) => readonly string[];
  /** @internal Returns warnings about options that have no effect. `hunt` accepts scenarios with these warnings. */
  readonly ineffectiveOptions?: (
    options: Readonly<Record<string, unknown>>,
    surroundings: Surroundings,
  ) => readonly string[];
  /** The protocol's custom liveness properties, by name. */
  readonly monitors?: Readonly<Record<string, LivenessProperty>>;
  /**
   * The fault types that the protocol is designed to tolerate. The default is the fault types of the crash-recovery
   * model.
   */
  readonly survives: readonly string[];
  /** The fault types that `nemesis: default` and `nemesis: hostile` inject. Default: `survives`. */
  readonly nemesisFaults?: readonly string[];
  /** @internal Set by `defineProtocol` if `survives` has its default value. */
  readonly omitsSurvives?: true;
  /** Returns additional fault types that the protocol tolerates under these options. */
  readonly survivesToo?: (options: Readonly<Record<string, unknown>>) => readonly string[];
  /**
   * The Byzantine behaviors that a fault such as `byzantine: n1, equivocate: true` can enable, by name. Each function
   * returns the message to send in place of the original, or null to send nothing. The `silent` behavior is always
   * available.
   */
  readonly lies?: Readonly<Record<string, Lie<never>>>;
  /**
   * Returns the number of nodes that may be faulty at once. Random faults with `keep: majority` stay within this limit.
   * The default is a minority of the nodes.
   */
  readonly tolerates?: (nodes: number, options: Readonly<Record<string, unknown>>) => number;
  /**
   * Returns the faults that do not stop progress even if they never heal. If this function is omitted, `hunt` makes
   * trial runs with the default options, and requires progress only during the faults from which those runs recovered.
   */
  readonly progressDespite?: (options: Readonly<Record<string, unknown>>) => readonly PersistentFault[];
  /** @internal Whether these options let the loss of one replica stop the service, whatever a hunt's probe suggests. */
  readonly stopsWithoutReplica?: (options: Readonly<Record<string, unknown>>, replicas: number) => boolean;
  /** @internal Returns how many replicas take part in a response, if `progressDespite` and `tolerates` do not tell. */
  readonly responseQuorum?: (options: Readonly<Record<string, unknown>>, replicas: number) => number;
  /** @internal Permanent faults that take this away exceed what the protocol tolerates. */
  readonly leastCluster?: LeastCluster;
  /** The fault types that need support from the protocol, such as `reconfigure`. */
  readonly cooperates: readonly string[];
  /**
   * The changes that the `reconfigure` fault may request. Default: `add`, `remove` and `transfer`, but not `addLearner`.
   * With `addLearner`, a request may have `asLearner: true`, and `configuration` observations must list the `learners`.
   */
  readonly membershipChanges?: readonly string[];
  /**
   * Returns the number of remaining replicas that must hold the log before the `redundancy-time` measurement ends.
   * Default: all.
   */
  readonly copies?: (options: Readonly<Record<string, unknown>>, replicas: number) => number;
  /** Given the `status()` of a server that is no replica, returns its view, which `converged` requires to be complete. */
  readonly viewOf?: (status: Status) => View | null;
  readonly bugs: readonly BugDefinition[];
  /**
   * The supported workloads, of which the first is the default. The list is empty if the protocol serves no clients.
   */
  readonly workloads: readonly string[];
  /** Workload operations that the protocol does not support, such as `cas`. Clients never invoke them. */
  readonly unsupportedOperations?: readonly string[];
  /** The protocol's custom workloads. */
  readonly ownWorkloads?: readonly WorkloadDefinition[];
  /**
   * Returns the number of matching replies that a client needs, given the number of servers. The default is 1. A
   * protocol that tolerates f Byzantine nodes out of 3f + 1 needs f + 1 matching replies.
   */
  readonly replyQuorum?: (servers: number) => number;
  /** If true, each request has a `time` field with the client's wall-clock time at the first attempt. */
  readonly datesRequests?: boolean;
  /** The name of the disk log that holds the replicated commands, used by `redundancy-time` and `converged`. */
  readonly replicatedLog: string | null;
  /**
   * The name of the disk map that stores, by log index, the commands that a node has accepted but not yet learned.
   * `lost-writes` does not count these commands as lost.
   */
  readonly acceptedMap?: string;
  /**
   * Returns the replica state that `converged` compares, for protocols without a replicated log. The state must be
   * plain data, and the order of its elements must not depend on the order in which updates arrived.
   */
  readonly convergesOn?: (world: World, node: NodeId) => unknown;
  /**
   * Counts acknowledged writes that no node holds any longer, for the `lost-writes` metric. Define this function if
   * replicas do not report the commands that they apply.
   */
  readonly losses?: (world: World) => Losses;
  /** The fields of cells, messages and statuses that hold node IDs, so that reports can show node names instead. */
  readonly nodeFields: readonly string[];
  /**
   * True if nodes are external programs that can be observed only through their output. Such programs may use any
   * message type or coverage mark, do not report suspected failures, and need not be deterministic.
   */
  readonly runsPrograms?: boolean;
  /** Set if the programs are Go programs that run as WebAssembly. */
  readonly goBuild?: GoBuild;
  /** Returns true if every program gets its clock, randomness and scheduling from the simulator, as WebAssembly does. */
  readonly confinesPrograms?: () => boolean;
  /**
   * Returns a function that gives the message body as a program sees it. For a client's request, this is the body that
   * the program receives. For a reply, it is the body that the program sent. The function returns undefined for other
   * messages. Traces and counterexamples show these bodies.
   */
  readonly clientBodies?: (
    options: Readonly<Record<string, unknown>>,
    model: Model | null,
  ) => (message: Message) => object | undefined;
  /**
   * True if nodes block until their disk syncs complete. Otherwise, the engine holds back a node's messages until the
   * sync completes.
   */
  readonly blocksInSyncs?: boolean;
  /** @internal The kinds of observation that the programs of a scenario are able to report. */
  readonly observes?: readonly string[];
  /** Set by `defineAsync`. Async programs may use any message type, and do not report suspected failures. */
  readonly asyncPrograms?: AsyncPrograms;
  /**
   * Returns true if simulations run in real time under these options, in which case they cannot be reproduced from a
   * seed.
   */
  readonly keepsRealTime?: (options: Readonly<Record<string, unknown>>) => boolean;
  /** True if the servers monitor each other. Detection times and false positives are then measured on every server. */
  readonly isDetector?: boolean;
  /**
   * True if nodes report when they stop suspecting a peer, as failure detectors do. If true, a peer counts as suspected
   * until the node makes that report.
   */
  readonly retractsSuspicions?: boolean;
  /** Protocol-specific metrics, created with `defineMetrics`. */
  readonly metrics?: readonly MetricsDefinition[];
  /** Describes the commit protocol, which enables transaction tracking and cost metrics. */
  readonly transactions?: TransactionsDefinition;
  /** The default number of times that each timer fires across all nodes in a search. Unlisted timers fire twice. */
  readonly exploredTimers?: Readonly<Record<string, number>>;
  /**
   * Returns a short description of any enabled feature that depends on timing and not only on event order, or null if
   * there is no such feature.
   */
  readonly needsTime?: (options: Readonly<Record<string, unknown>>) => string | null;
  /**
   * Returns the number of messages that an idle cluster sends per second. The estimate is used to reject simulations
   * that would take too long.
   */
  readonly idleMessages?: (options: Readonly<Record<string, unknown>>, nodes: number) => number;
  /**
   * @internal Returns how long a recovery may take, if that is not three times an option with `delaysRecovery`. The
   * default deadlines and phases allow for this time.
   */
  readonly recoversWithinUs?: (options: Readonly<Record<string, unknown>>) => Microseconds;
  /** @internal Returns how long an unusually slow recovery takes. It lengthens the deadlines, but changes no run. */
  readonly slowestRecoveryUs?: (nodes: OptionsOfNodes, cluster: ClusterScale) => Microseconds;
  /** @internal Returns the silence after which a detector first suspects a node. */
  readonly suspectsWithinUs?: (options: Readonly<Record<string, unknown>>) => Microseconds;
  /**
   * @internal Returns the period of the timers that tick from a server's start. Each seed draws their phase. A user's node
   * class is probed instead.
   */
  readonly period?: (options: Readonly<Record<string, unknown>>) => Microseconds;
  /** @internal Set if those timers expire at multiples of the period on a clock, regardless of when the server started. */
  readonly followsClock?: boolean;
  /** @internal Set if a detector reports its membership list with `swim:view`, in which a suspect may become dead. */
  readonly declaresDeaths?: boolean;
  /** @internal Set if a leader's periodic timers count from its election, so that the seeds cover only some of their phases. */
  readonly ticksFromElection?: boolean;
  /** @internal Set if responses wait for a timer even without faults, so that the settle phase must always allow for it. */
  readonly waitsWithoutFaults?: boolean;
  /** @internal Whether a cluster that already has its first leader is still starting. */
  readonly isForming?: (world: World, options: Readonly<Record<string, unknown>>, ledSinceUs?: Microseconds) => boolean;
  /** Distinguishes heartbeats from other messages in the message counts. */
  readonly isHeartbeat?: (message: Message, type?: string) => boolean;
  /** Describes the protocol's ballots, which enables metrics for ballots and messages per decision. */
  readonly ballots?: BallotsDefinition;
  /** Describes the protocol's leader elections, which enables the election metrics. */
  readonly elections?: ElectionsDefinition;
  /** Describes how the player draws the nodes, messages and logs. It does not affect runs. */
  readonly picture?: PictureDefinition;
  /** @internal Describes the states and outcomes of worked examples. */
  readonly examples?: ExamplesDefinition;
}

// A protocol's custom metrics may read the whole protocol definition. Declaring the type here keeps core/metrics/
// independent of this folder.
declare module '../metrics/metric.ts' {
  interface MeasuredProtocol extends ProtocolDefinition {}
}

type Defaults =
  | 'heldRoles'
  | 'leaderRole'
  | 'marks'
  | 'disk'
  | 'survives'
  | 'cooperates'
  | 'bugs'
  | 'replicatedLog'
  | 'nodeFields'
  | 'options'
  | 'source';

/** The argument of `defineProtocol`. Its type verifies at compile time that every message and timer has a handler. */
export interface ProtocolSource<Received extends Message, TimerName extends string>
  extends Omit<
      ProtocolDefinition,
      Defaults | 'node' | 'receives' | 'timers' | 'properties' | 'liveness' | 'monitors' | 'workloads'
    >,
    Partial<Pick<ProtocolDefinition, Defaults>> {
  /**
   * The protocol's safety properties, as built-in names or custom definitions. The workload contributes additional
   * properties.
   */
  readonly properties?: readonly (string | PropertyDefinition)[];
  /**
   * The default liveness properties, as built-in names or custom definitions. They must hold after the settle phase
   * begins.
   */
  readonly liveness?: readonly (string | LivenessProperty)[];
  /** Additional custom liveness properties that a scenario can request by name. */
  readonly monitors?: Readonly<Record<string, LivenessProperty | MonitorDefinition>>;
  /** The supported workloads, as built-in names or custom definitions. The first is the default. */
  readonly workloads?: readonly (string | WorkloadDefinition)[];
  readonly receives: { readonly [K in Received['type']]: true };
  readonly timers: { readonly [K in TimerName]: true };
  readonly node:
    | (new (
        host: Host,
      ) => Process & Handlers<Received> & Timeouts<TimerName>)
    | Readonly<Record<string, NodeClass>>;
}
