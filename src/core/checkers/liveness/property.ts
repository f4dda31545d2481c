import type { Model } from '../../models/model.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { ReplicatedLogs } from '../../sim/replicated-logs.ts';
import type { Status, World } from '../../sim/world.ts';
import type { LivenessMonitor } from './monitor.ts';
import type { View } from './view.ts';

/** The context that a liveness property receives for one run. */
export interface LivenessContext {
  readonly world: World;
  /**
   * A view of the cluster without the nodes that the scenario removes permanently. Liveness properties do not apply to
   * the removed nodes.
   */
  readonly remaining: World;
  /** The leader role, or null if the protocol has none. */
  readonly leaderRole: string | null;
  /** True if message loss continues until the end of the run, because of the network settings or a permanent fault. */
  readonly losesMessages: boolean;
  /** True if clients keep sending requests during the settle phase. */
  readonly clientsGoOn: boolean;
  /** @internal Whether `expect.mayStop` covers an operation. */
  readonly mayStop?: (operation: { readonly client: NodeId; readonly f: string; readonly key: string }) => boolean;
  /** @internal True if some link loses messages even in the extra time. */
  readonly losesForGood?: boolean;
  /** @internal The time after which a client repeats a request. */
  readonly clientTimeoutUs?: Microseconds;
  /** @internal True if the extra time may make the clients repeat any operation. */
  readonly clientsAskAgain?: boolean;
  /** @internal False if the limit is a default. */
  readonly hasWrittenLimit?: boolean;
  /** @internal */
  readonly protocol?: LivenessSubject | undefined;
  /** @internal True if nobody has declared the property, so that it applies only if the nodes' behaviour calls for it. */
  readonly isImplied?: boolean;
  /** @internal The servers that hold data. */
  readonly replicas?: readonly NodeId[];
  /** @internal How many of a number of replicas must hold the log. */
  readonly copies?: (replicas: number) => number;
  /** The data model of the workload, if there is one. */
  readonly model?: Model | null;
  /** Returns a replica's state as JSON data. This field is null unless the protocol defines `convergesOn`. */
  readonly held: ((node: NodeId) => unknown) | null;
  /**
   * Creates a tracker of the replicated logs for this monitor. The tracker receives each event before the monitor does.
   */
  replicatedLogs(): ReplicatedLogs;
}

/** The parts of a protocol definition that liveness properties can inspect. */
export interface LivenessSubject {
  readonly name: string;
  readonly leaderRole: string | null;
  readonly replicatedLog: string | null;
  readonly convergesOn?: unknown;
  readonly isDetector?: boolean;
  readonly ballots?: { readonly role: string };
  readonly retractsSuspicions?: boolean;
  readonly viewOf?: (status: Status) => View | null;
  readonly transactions?: unknown;
  readonly cooperates?: readonly string[];
  /** The names of the protocol's liveness properties. */
  readonly liveness: readonly string[];
}

/**
 * A condition that must be satisfied within a time window. A window opens when the settle phase begins, or whenever a
 * fault starts or ends.
 */
export interface LivenessProperty {
  readonly name: string;
  /** A one-sentence statement of the condition. */
  readonly about: string;
  /** The paper and section that define the property. */
  readonly source: string;
  /** The value with which a scenario file enables this property. The default is `true`. */
  readonly value?: string;
  /** The time limit to use if the scenario does not set `within`. The default is 2 s. */
  readonly usualWithinUs?: Microseconds;
  /** @internal True if the property describes the current state, so that a window of length 0 decides it. */
  readonly isState?: boolean;
  /** @internal True if the property can break again after it has held, so that it is checked once more when the run ends. */
  readonly mustLast?: boolean;
  /** @internal Whether a protocol's definition implies the property, so that it is a goal of the extra time. */
  readonly followsFrom?: (protocol: LivenessSubject) => boolean;
  /** @internal True if the property, once it holds, may never have to recover from a fault. */
  readonly isDecision?: boolean;
  /** @internal As for a safety property. */
  readonly needs?: readonly (string | readonly string[])[];
  /** True if the property can be checked only when there are clients. */
  readonly needsClients?: boolean;
  /** Returns the reason why the property cannot be checked for a protocol, or null if it can. */
  readonly whyNotJudged?: (protocol: LivenessSubject) => string | null;
  /**
   * Returns the role that the property depends on. If all nodes with that role are permanently down, the property is
   * not checked by default.
   */
  readonly waitsFor?: (protocol: LivenessSubject) => string | null;
  /** The explanation to report if the property had nothing to check during a run. */
  readonly whyIdle?: string;
  /** True if violations are not caused by nodes waiting for messages. */
  readonly awaitsNoMessage?: boolean;
  create(context: LivenessContext): LivenessMonitor;
}

/** Returns the time limit to use if a scenario does not set one. */
export function usualWithinUs(property: LivenessProperty | null): Microseconds {
  return property?.usualWithinUs ?? 2_000_000;
}
