import type { Injector } from '../faults/injector.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Simulation } from '../sim/simulation.js';
import type { Observers } from './checks/observers.js';

/** A run and everything that observes it, for code that does not advance the run. */
export interface ObservedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly simulation: Simulation;
  readonly observers: Observers;
  /** One entry for each time that a fault has been injected. */
  readonly episodes: Injector['episodes'];
}
