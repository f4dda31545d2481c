import type { LiveRun } from '../live-run.ts';
import { enterGiven, writeGiven } from '../steps/given.ts';
import { Script } from '../steps/script.ts';
import { unguardedRun } from '../steps/steering.ts';
import { announceTimeZero } from './start-up.ts';

/** Starts every node. The calls for `given` and `steps` do nothing unless the scenario is a worked example. */
export function start(run: LiveRun): void {
  const { scenario, simulation, observers, faults } = run;
  run.guarded(() => {
    writeGiven(scenario, simulation.core);
    simulation.start();
    if (!run.pluginRun?.startUp) announceTimeZero(observers);
    enterGiven(scenario, faults);
    if (scenario.steps?.length) run.script = new Script(scenario, unguardedRun(simulation, faults), simulation.core);
  });
}
