import type { Operation } from '../../models/model.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { ScheduledStep } from './scheduled-step.ts';

/** The point at which a schedule takes over from an ordinary run. */
export interface Takeover {
  readonly seed: number;
  readonly strict: boolean;
  /** The number of events that the engine executes as in an ordinary run, before the schedule takes over. */
  readonly events: number;
  /** The virtual time of the takeover, which may lie between two events. */
  readonly atUs: Microseconds;
}

/** A run, represented as a list of events. A schedule is plain data that the engine can execute. */
export interface Schedule {
  /**
   * With `stepped`, a node's clock advances only when one of its timers fires, and then jumps far ahead. With `true`,
   * clocks behave as in an ordinary run.
   */
  readonly clocks: 'stepped' | 'true';
  readonly steps: readonly ScheduledStep[];
  /** The values that each node draws when it first starts, by node number. Omitted if every draw takes its default. */
  readonly startDraws?: readonly (readonly number[])[] | undefined;
  /** Set if a search for outcomes found the schedule. Such a search has its own clients. */
  readonly isOfOutcome?: true | undefined;
  /**
   * Whether the clients draw operations from the workload, instead of sending the commands of a search. Default: true if
   * a step is a request. A branch of a schedule sets this field, because it must keep the clients of the original.
   */
  readonly drawsRequests?: boolean | undefined;
  /**
   * If set, a command of a search enters the history when it is first sent, so it can begin after another client's has
   * ended. Otherwise, it enters as soon as its client is free.
   */
  readonly invokesOnSend?: true | undefined;
  /** If set, a single client sends these commands, instead of those under `explore`. */
  readonly inTurn?: readonly Operation[] | undefined;
  /** If set, the steps continue a run of the scenario. Otherwise, they start from the state that `explore` starts from. */
  readonly takeover?: Takeover | undefined;
}
