// All that the simulator knows about real programs. `programs/plugins/` implements it once for each kind of program.
// Node classes, such as those of Raft, need only the capabilities: see `host-of.ts`.
import type { Violation } from '../checkers/property.js';
import type { FaultWatcher } from '../faults/injector.js';
import type { ProtocolDefinition } from '../protocols/kit/definition.js';
import type { RunawayGuard } from '../runner/checks/runaway-guard.js';
import type { PropertyChecker } from '../runner/checks/violations.js';
import type { Experiment } from '../runner/experiments/conduct.js';
import type { ObservedRun } from '../runner/observed-run.js';
import type { RunResult } from '../runner/run-result.js';
import type { Programs } from '../scenario/registry.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Cast, ProtocolChoice, Reading, ServerPlan } from '../scenario/sections/cast.js';
import type { Problems } from '../scenario/text/problem.js';
import type { MapTree, Tree } from '../scenario/text/tree.js';
import type { Listener } from '../sim/listening/listener.js';
import type { Message, NodeId } from '../sim/message.js';
import type { Simulation } from '../sim/simulation.js';
import type { NodePlan } from '../sim/simulation-plan.js';
import type { World } from '../sim/world.js';
import type { HostCapabilities } from './capabilities.js';

/** Runs one kind of program as nodes. If a host lacks a method that reads a field, the loader refuses that field. */
export interface HostPlugin extends HostCapabilities {
  // Choosing the host. The loader asks each plugin of its registry in turn.

  /** Whether a definition that has no host yet, such as a user's, asks for this one. */
  isSelectedBy?(definition: ProtocolDefinition): boolean;
  /** Rewrites this host's shorthands, if the file has any, before it is read. Returns null if a problem was reported. */
  expand?(root: MapTree, reading: Reading): Expanded | null | undefined;
  /** Whether the section `protocol` names programs of this kind instead of a definition. */
  isNamedIn?(protocol: MapTree): boolean;
  /** Reads such a section. Returns null if a problem was reported. */
  readProtocol?(protocol: MapTree, root: MapTree, reading: Reading): ProtocolChoice | null;

  // Reading the rest of a scenario.

  /** Reads the options that `options` or a deployment gives to some of the servers. */
  readOptions?(options: MapTree, cast: Cast, servers: readonly ServerPlan[], reading: Reading): Scenario['options'];
  /** Reads `run.tests`, and returns the roles that must finish. */
  readTests?(tests: Tree, choice: ProtocolChoice, problems: Problems): readonly string[];
  /** Reads `clients.from`, and returns the names of the nodes that report their own operations. */
  readReportingNodes?(
    clients: MapTree,
    choice: ProtocolChoice,
    servers: readonly ServerPlan[],
    problems: Problems,
  ): readonly string[];
  /** Whether a fault can kill one process of a node, or run a command beside it. */
  runsNativePrograms?(cast: Cast, reading: Reading): boolean;
  /** Lets a scenario that is derived from a loaded one name the same programs, without access to files. */
  programsOf?(scenario: Scenario): Programs;

  // Running a seed.

  /** When a server starts, if it may have to wait for others. */
  startPlanOf?(scenario: Scenario, server: ServerPlan): Pick<NodePlan, 'startsFirst' | 'service'>;
  /** Called once for each run, while its simulation is being built. */
  createRun?(context: RunContext): HostedRun;
  /** Called for each trace that is recorded. */
  createDecoder?(): WireDecoder;

  // Wording.

  /** The name of the code that the nodes run, if that may differ from the protocol's name. */
  labelOf?(protocol: ProtocolDefinition): string;
  /** What to write instead of a fault that needs the cooperation of a node class. */
  readonly insteadOfCooperation?: string;
  /** Says how programs can give samples to a metric that has none. `usual` is the advice for any protocol. */
  howToGetSamples?(metric: string, scenario: Scenario, usual: string): string;
  /** The likely reason why two runs of one seed differ. */
  causeOfDivergence?(protocol: ProtocolDefinition): string;
}

export interface Expanded {
  readonly root: MapTree;
  /** Adds what the shorthands say about the protocol that they have become. */
  refine(choice: ProtocolChoice): ProtocolChoice;
}

export interface RunContext {
  readonly scenario: Scenario;
  readonly world: World;
  readonly judge: PropertyChecker;
  /** Must not be called before the simulation has been built. */
  readonly simulation: () => Simulation;
}

/** The host's part in one run, in the order in which the runner uses it. It reports its facts to the context's `judge`. */
export interface HostedRun {
  /** Listeners that only observe. They follow the checkers and the metrics. */
  readonly observers: readonly Listener[];
  /** Listeners that may change the run. They precede only the injector of faults. */
  readonly actors: readonly Listener[];
  readonly faultWatcher: FaultWatcher;
  /** The phase before time 0, or null if the run begins at once. */
  readonly startUp: StartUpPhase | null;
  /** Whether a node may be a test, which a nemesis spares. */
  mayBeTest(node: NodeId): boolean;
  /** Returns null unless a program, or something that it asked for, has caused this exception. */
  describeError(error: unknown): ProgramFailure | null;
  /** Reports what the programs needed and the simulator lacks. Returns true if that could have caused the failure. */
  excuses(failure: Pick<Violation, 'nodes' | 'message'>): boolean;
  /** Checks that the programs have started, and that the tests have finished. */
  checkPrograms(): void;
  /** Forgets what `checkPrograms` has reported, because the run has gone on. */
  withdrawProgramChecks(): void;
  /** Called at the end of the settle phase, even if the run has failed. */
  onFinished(): void;
  /** The experiments that precede and follow the wait for pending deployments. */
  readonly experiments: { readonly first: readonly Experiment[]; readonly afterDeployments: readonly Experiment[] };
  onExperimentsEnded(): void;
  /** Adds how far each program has got. */
  addTo(result: RunResult): RunResult;
}

export interface StartUpPhase {
  /** Executes one event, or ends the start-up. */
  step(run: ObservedRun, guard: RunawayGuard): 'waiting' | 'complete' | 'timed-out';
}

export interface ProgramFailure {
  readonly message: string;
  /** The line by which failures are grouped, if it is not the first line of the message. */
  readonly cause?: string | undefined;
  /** True if the program needed something that is not simulated, so that it is not to blame. */
  readonly isGap: boolean;
}

/** Finds the applications' messages in the packets of a run. */
export interface WireDecoder {
  /**
   * Returns the messages that a packet completes, or nothing if it is not part of a byte stream.
   *
   * @param event `send`, `deliver` or `drop`
   */
  follow(event: string, from: NodeId, to: NodeId, message: Message): readonly Decoded[] | undefined;
}

/** An application's message, as a timeline shows it. */
export interface Decoded {
  readonly text: string;
  /** A `result` repeats its `command`, so a timeline shows the command itself only if no result follows. */
  readonly kind: 'message' | 'command' | 'result';
  readonly isError?: true;
  /** Set on a command when its result is sent. */
  isAnswered?: true;
}
