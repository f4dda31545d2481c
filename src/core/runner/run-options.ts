import type { Listener } from '../sim/listening/listener.ts';
import type { SimulationPlan } from '../sim/simulation-plan.ts';
import type { World } from '../sim/world.ts';
import type { RecordedViolation } from './checks/check-log.ts';
import type { TraceWindow } from './recording/trace-window.ts';

export interface RunOptions {
  /** Requires messages and writes to be JSON data, and freezes them. */
  readonly strict?: boolean;
  /** Also hashes all fields of messages, writes, timers and observations. */
  readonly hashPayloads?: boolean;
  /**
   * Records every event. If a `TraceWindow` is given, a long run keeps only the events that lead up to the specified
   * time.
   */
  readonly record?: boolean | TraceWindow;
  /** Ends the run, including its measurements, at the first violation that `expect.known` does not list. */
  readonly stopAtViolation?: boolean;
  /** @internal Ends the run soon after a violation for which this returns true. Other violations do not end it. */
  readonly stopsAfter?: ((violation: RecordedViolation) => boolean) | undefined;
  /** @internal Saves time if only the verdict is needed: the result has no metrics and no outages. */
  readonly withoutMetrics?: boolean;
  /** @internal The number of steps after which the search for a linearization is inconclusive. */
  readonly searchBudget?: number | undefined;
  /** @internal If true, a loss or a divergence that a long wait in the extra time repairs is not a violation. */
  readonly awaitsRepairs?: boolean | undefined;
  /** @internal Brings the horizon forward to this time, because an earlier run has shown that the stall lasts. */
  readonly horizonAtUs?: number | undefined;
  /** Lets the caller choose the next event; see `SimulationPlan.direct`. */
  readonly direct?: SimulationPlan['direct'];
  /** An additional observer of the run. */
  readonly listener?: Listener;
  /** @internal Creates further observers, which must not keep messages. */
  readonly observer?: ((world: World) => Listener | readonly Listener[]) | undefined;
}
