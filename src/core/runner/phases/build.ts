import { nothingLost } from '../../checkers/nothing-lost.ts';
import type { Injector } from '../../faults/injector.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isUnmeasured } from '../../scenario/sections/examples/example.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import { untilEnd } from '../../sim/listening/listener-index.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { World } from '../../sim/world.ts';
import type { Contacts } from '../../workloads/client.ts';
import { injectorOf } from '../build-injector.ts';
import { simulationOf } from '../build-simulation.ts';
import { isExpected } from '../checks/findings.ts';
import { type Observers, observersOf } from '../checks/observers.ts';
import { type PluginRun, pluginOf } from '../plugin.ts';
import type { RunOptions } from '../run-options.ts';

export interface RunParts {
  readonly simulation: Simulation;
  readonly observers: Observers;
  readonly pluginRun: PluginRun | null;
  readonly injector: Injector;
  readonly contacts: Contacts;
}

/** Creates the simulation of one seed, its observers and its injector of faults. No node runs yet. */
export function build(scenario: Scenario, seed: number, options: RunOptions): RunParts {
  const { strict = false, hashPayloads = false, record = false, searchBudget, direct } = options;
  const withoutMetrics = options.withoutMetrics || isUnmeasured(scenario);
  const contacts: Contacts = {
    servers: new Set(),
    silent: new Set(),
    serving: new Set(),
    patienceUs: 0,
    isQuiet: false,
  };
  const plugin = pluginOf(scenario.protocol);
  // These three need the simulation's world, so they are created when its constructor calls `listeners`.
  let observers!: Observers;
  let pluginRun!: PluginRun | null;
  let injector!: Injector;
  const simulation: Simulation = simulationOf(scenario, seed, {
    strict,
    hashPayloads,
    contacts,
    direct,
    onFault: (entry) => injector.onFault(entry),
    // When a node starts, the current leader may gain a majority.
    onStart: () => observers.recorder?.noteState(),
    listeners: (world) => {
      const context = { scenario, world, simulation: () => simulation };
      observers = observersOf({
        ...context,
        record,
        strict,
        withoutMetrics,
        searchBudget,
        createDecoder: () => plugin.createDecoder?.(),
        createProgramChecks: (checker) => {
          pluginRun = plugin.createRun?.({ ...context, checker }) ?? null;
          return pluginRun;
        },
      });
      injector = injectorOf(scenario, seed, observers);
      // The listeners that may change the run come last, so that the others see each event before its consequences.
      const actors = pluginRun?.actors ?? [];
      return [...observers.listeners, ...listenersOfCaller(options, world), ...actors, injector.listener()];
    },
  });
  simulation.transport.handsOver = !mayKeepMessages(scenario, options, observers);
  // A loss is then only overdue, so that the extra time can wait for its repair.
  if (options.awaitsRepairs && !isExpected({ property: nothingLost.name }, scenario.expect))
    observers.checker.repairable = [nothingLost.name];
  injector.attach(simulation);
  // If real programs start up first, `start-up.ts` schedules the faults afterwards.
  if (!pluginRun?.startUp) injector.prepare();
  return { simulation, observers, pluginRun, injector, contacts };
}

function listenersOfCaller({ listener, observer }: RunOptions, world: World): readonly Listener[] {
  return [listener && untilEnd(listener), observer?.(world)].flat().filter((each) => each != null);
}

/** Whether anything may read a message after its delivery. If not, the transport can save a copy. */
function mayKeepMessages({ steps }: Scenario, { strict, direct, listener }: RunOptions, observers: Observers): boolean {
  return Boolean(strict || direct || steps || listener || observers.mayKeepMessages);
}
