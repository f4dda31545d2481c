import type { Message, Microseconds } from '../../sim/message.ts';

/**
 * A message in flight. `explore` identifies a message by its content. A user's command omits the content, so that the
 * same steps can be played with and without a planted bug.
 */
interface InFlight {
  readonly from: string;
  readonly to: string;
  readonly message?: Message;
}

/** One event of a schedule. Nodes are identified by name. */
export type ScheduledStep = (
  | ({ readonly deliver: string } & InFlight)
  | ({ readonly lose: string } & InFlight)
  | { readonly timeout: string; readonly on: string; readonly about?: string | number }
  | { readonly sync: string }
  | { readonly crash: string }
  | { readonly start: string }
  | { readonly pause: string }
  /** A server that is down loses these files, or the entries of a log from an index on. */
  | { readonly forget: string; readonly files: readonly string[]; readonly from?: number }
  /** An engine event other than a message, a timer or a sync, such as the end of a job. */
  | { readonly handle: string; readonly on: string }
  /** Cuts the links between one node and each of the others, in both directions. */
  | { readonly cut: string; readonly others: readonly string[] }
  /** Advances virtual time to this time, in microseconds, without an event. */
  | { readonly until: Microseconds }
  /** Ends the fault with this ID. */
  | { readonly end: number }
  /** A client invokes an operation and sends it to a server. */
  | {
      readonly request: string;
      readonly by: string;
      readonly to: string;
      readonly key?: string;
      readonly value?: unknown;
    }
) & {
  /** Selects one of several matching events, counting from 1 in the order in which they were queued. Default: 1. */
  readonly nth?: number;
  /** A duplicate of the delivered message stays in flight. */
  readonly again?: true;
  /** If true, the clocks of all servers jump far ahead before this step. */
  readonly rested?: true;
  /** The values of the step's random draws. */
  readonly draws?: readonly number[];
};

/** The time between two steps of a replayed schedule, in microseconds. */
export const STEP_US = 1000;
