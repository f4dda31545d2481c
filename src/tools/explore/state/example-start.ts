import { Injector } from '../../../core/faults/injector.ts';
import { LONG_TIME } from '../../../core/models/object-states.ts';
import { enterGiven, writeGiven } from '../../../core/runner/steps/given.ts';
import { takeAllSteps } from '../../../core/runner/steps/script.ts';
import { type SteeredRun, Steering, unguardedRun } from '../../../core/runner/steps/steering.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { SimulationEvent } from '../../../core/sim/events/event.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { SteppedClock } from './stepped-clock.ts';

/** Brings the nodes of a search to the state after a scenario's `given` and `steps`, as `SchedulePlayer` does. */
export class ExampleStart extends Steering {
  readonly run: SteeredRun;

  constructor(simulation: Simulation) {
    super();
    const faults = new Injector({
      entries: [],
      nemesis: null,
      settleAt: Number.POSITIVE_INFINITY,
      seed: '0',
      leaderRole: null,
      countedRole: null,
      extraLoad: null,
      watchers: [],
    });
    faults.attach(simulation);
    this.run = unguardedRun(simulation, faults);
    this.attach(simulation.core);
  }

  /** Starts the nodes and takes the steps. Returns the messages that are then in flight. */
  play(scenario: Scenario): readonly SimulationEvent[] {
    const { core, run, queue } = this;
    const searchQueue = core.queue;
    core.queue = queue;
    writeGiven(scenario, core);
    run.simulation.start();
    enterGiven(scenario, run.faults);
    this.deliverSelfMessages();
    takeAllSteps(this, scenario);
    core.queue = searchQueue;
    return queue.inFlight;
  }

  protected override passTime(node: NodeId): void {
    (this.machine(node).clock as SteppedClock).time += LONG_TIME;
  }
}
