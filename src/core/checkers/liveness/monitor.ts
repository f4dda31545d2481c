import type { Listener } from '../../sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { Moment, ViolationTopics } from '../property.ts';

/** An interval of a run within which a liveness property must be satisfied. */
export interface Window {
  readonly id: number;
  readonly fromUs: Microseconds;
  readonly toUs: Microseconds;
  /** @internal True if the start of a fault has opened the window. */
  readonly beginsWithFault?: boolean;
}

/**
 * The outcome of a liveness window. `late` describes what did not happen and which nodes were waiting. `pending` means
 * that the monitor must be queried again at `untilUs`. `idle` means that there was nothing to check.
 */
export type WindowOutcome =
  | ({ readonly kind: 'met'; readonly tookUs: Microseconds } & Exemption)
  | {
      readonly kind: 'late';
      readonly nodes: readonly NodeId[];
      readonly message: string;
      /** @internal */
      readonly topics?: ViolationTopics;
      /** @internal True if a correct protocol can have this outcome for as long as its clients keep writing. */
      readonly mayBeLoad?: boolean;
      /** @internal How much is missing, such as a number of entries. As long as it shrinks, nothing has stopped. */
      readonly shortfall?: number;
      /** @internal Set if the window does not show that the system is to blame. It says how to find out. */
      readonly doubt?: string;
      /** The events that the counterexample should show. They are given if the cause is a wrong result, not a stall. */
      readonly evidence?: readonly Moment[];
    }
  | { readonly kind: 'pending'; readonly untilUs: Microseconds }
  | ({ readonly kind: 'idle' } & Exemption);

interface Exemption {
  /** @internal What has not happened in the window, and why the property does not require it. Reports print it as a note. */
  readonly exemption?: string;
  /** @internal Why the window could not have failed, if the monitor knows that. */
  readonly whyUnfailable?: string;
}

/**
 * A monitor that checks a bounded liveness property. The monitor is queried for an outcome at the end of each time
 * window.
 *
 * A built-in monitor must allow windows that overlap, and further faults within a window. A user's monitor may assume
 * that a window has only one fault, so the runner treats it differently (see the calls of `isBuiltIn`). It waives an
 * interrupted deadline instead of checking or restarting it, and does not test a deadline that omits `after`.
 */
export interface LivenessMonitor extends Listener {
  begin(window: Window): void;
  end(window: Window): WindowOutcome;
  /**
   * Checks a property that must continue to hold once it is satisfied. This method is called at the end of the run,
   * once for each window of the settle phase in which the property was satisfied.
   */
  stillHolds?(window: Window): WindowOutcome;
  /**
   * @internal A fault is about to start, or the run ends, so the window no longer covers further work that shows no sign
   * of a stall. Returns true if only such work had postponed its deadline, so that it can end now.
   */
  cutShort?(window: Window): boolean;
}

/** The outcome of a window in which the property has not held. */
export type Late = Extract<WindowOutcome, { kind: 'late' }>;
