// What the runner and the reports ask of the plugin of real programs. `programs/plugins/` implements it once for each kind
// of program. It extends `core/scenario/plugin-loader.ts`, which extends `core/plugin/capabilities.ts`.
//
// The simulator imports nothing from `programs/`, but this is not all that it knows about programs. It also starts and
// restarts them, has faults for them, and words their sockets, files, logs and tests. docs/internals/programs.md
// describes that code.
import { capabilitiesOf } from '../plugin/capabilities-of.ts';
import type { WireDecoder } from '../plugin/wire-decoder.ts';
import type { ProtocolDefinition } from '../protocol/definition.ts';
import type { ServerPlan } from '../scenario/cluster-plan.ts';
import type { Probe } from '../scenario/periods/probe.ts';
import type { PluginLoader } from '../scenario/plugin-loader.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { NodePlan } from '../sim/node-plan.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { World } from '../sim/world.ts';
import type { ProgramChecks } from './checks/program-checks.ts';
import type { PropertyChecker } from './checks/property-checker.ts';
import type { RunawayGuard } from './checks/runaway-guard.ts';
import type { Goal } from './extra-time/goal.ts';
import type { ObservedRun } from './observed-run.ts';

/** Runs one kind of program as nodes. */
export interface Plugin extends PluginLoader {
  // Running a seed.

  /** When a server starts, if it may have to wait for others. */
  startPlanOf?(scenario: Scenario, server: ServerPlan): Pick<NodePlan, 'startsFirst' | 'service'>;
  /** Finds the periodic timers of the programs, so that each seed can draw their phases. */
  readonly probe?: Probe;
  /** Called once for each run, while its simulation is being built. */
  createRun?(context: RunContext): PluginRun;
  /** Called for each trace that is recorded. */
  createDecoder?(): WireDecoder;

  // Wording.

  /** The name of the code that the nodes run, if that may differ from the protocol's name. */
  labelOf?(protocol: ProtocolDefinition): string;
  /** Says how programs can give samples to a metric that has none. `usual` is the advice for any protocol. */
  howToGetSamples?(metric: string, scenario: Scenario, usual: string): string;
  /** The likely reason why two runs of one seed differ. */
  causeOfDivergence?(protocol: ProtocolDefinition): string;
}

/** Returns the plugin of a protocol's nodes, with the methods that run them. Node classes have none of these methods. */
export function pluginOf(protocol: ProtocolDefinition): Plugin {
  return capabilitiesOf(protocol);
}

export interface RunContext {
  readonly scenario: Scenario;
  readonly world: World;
  readonly checker: PropertyChecker;
  /** Must not be called before the simulation has been built. */
  readonly simulation: () => Simulation;
}

/** The plugin's part in one run: its checks, which report to the context's `checker`, and what may change the run. */
export interface PluginRun extends ProgramChecks {
  /** These listeners precede only the injector of faults. */
  readonly actors: readonly Listener[];
  /** The phase before time 0, or null if the run begins at once. */
  readonly startUp: StartUpPhase | null;
  /** The experiments that precede and follow the wait for pending deployments. */
  readonly goals: { readonly first: readonly Goal[]; readonly afterDeployments: readonly Goal[] };
}

export interface StartUpPhase {
  /** Executes one event, or ends the start-up. */
  step(run: ObservedRun, guard: RunawayGuard): 'waiting' | 'complete' | 'timed-out';
}
