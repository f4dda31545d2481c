import type { Injector } from '../faults/injector.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Observers } from './checks/observers.ts';

/** A run and everything that observes it, for code that does not advance the run. */
export interface ObservedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly simulation: Simulation;
  readonly observers: Observers;
  /** One entry for each time that a fault has been injected. */
  readonly episodes: Injector['episodes'];
}
