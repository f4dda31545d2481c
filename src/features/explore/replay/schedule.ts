import type { Message, Microseconds, NodeId } from '../../../sim/message.js';
import { type Action, CRASH, DELIVER, FINISH_SYNC, FIRE_TIMER, PAUSE, RESTART } from '../search/action.js';
import type { PathStep } from '../search/system.js';

/**
 * A message in flight. `explore` identifies a message by its content. The hands-on mode omits the content, so that the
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
  /** An engine event other than a message, a timer or a sync, such as the end of a job. */
  | { readonly handle: string; readonly on: string }
  /** Cuts the links between one node and each of the others, in both directions. */
  | { readonly cut: string; readonly others: readonly string[] }
  /** Advances virtual time to this time, in microseconds, without an event. */
  | { readonly until: Microseconds }
  /** Ends the fault with this ID. */
  | { readonly end: number }
  /** A client invokes an operation and sends it to a server. */
  | { readonly request: string; readonly by: string; readonly to: string; readonly key?: string }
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
  /** If set, the steps continue a run of the scenario. Otherwise, they start from the state that `explore` starts from. */
  readonly takeover?: Takeover | undefined;
}

export function scheduledSteps(path: readonly PathStep[], nameOf: (node: NodeId) => string): readonly ScheduledStep[] {
  return path.flatMap(({ action, transition, isCopied, isRested }) => {
    const step = {
      ...stepOf(action, transition === null, nameOf),
      ...(isCopied ? { again: true as const } : {}),
      ...(isRested ? { rested: true as const } : {}),
      ...(transition === null || transition.draws.length === 0 ? {} : { draws: transition.draws }),
    };
    return action.crashesAfter === null ? [step] : [step, { crash: nameOf(action.node) }];
  });
}

function stepOf(action: Action, isLost: boolean, nameOf: (node: NodeId) => string): ScheduledStep {
  const { kind, name, from, message, about } = action;
  const node = nameOf(action.node);
  if (isLost) return { lose: name, from: nameOf(from), to: node, message: message! };
  switch (kind) {
    case DELIVER:
      return { deliver: name, from: nameOf(from), to: node, message: message! };
    case FIRE_TIMER:
      return { timeout: name, on: node, ...(about === undefined ? {} : { about }) };
    case FINISH_SYNC:
      return { sync: node };
    case CRASH:
      return { crash: node };
    case RESTART:
      return { start: node };
    case PAUSE:
      return { pause: node };
  }
}
