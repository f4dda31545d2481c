import type { Microseconds } from '../../../core/sim/message.ts';
import type { Status } from '../../../core/sim/world.ts';

/** The state of a hands-on session and the choices that it offers, as plain data. */
export interface Position {
  readonly nowUs: Microseconds;
  /** The messages in flight, in the order in which they are due. A long list is truncated. */
  readonly messages: readonly PendingMessage[];
  /** The total number of messages in flight. */
  readonly inFlight: number;
  /** The timers, disk syncs and other pending events, in the order in which they are due. */
  readonly events: readonly PendingEvent[];
  /** A description of the event that the command `next` would execute, or null if no event is pending. */
  readonly next: string | null;
  readonly nodes: readonly {
    readonly name: string;
    readonly isServer: boolean;
    readonly isDown: boolean;
    readonly status: Status | null;
  }[];
  /** The active faults that the command `end` accepts. */
  readonly faults: readonly {
    readonly id: number;
    readonly verb: string;
    readonly nodes: readonly string[];
    readonly cut: readonly (readonly string[])[];
  }[];
  /** The arguments that the command `request` accepts. */
  readonly requests: {
    readonly clients: readonly { readonly name: string; readonly servers: readonly string[] }[];
    readonly operations: readonly string[];
    readonly keys: readonly string[];
  };
  readonly syncsAutomatically: boolean;
  /** Warnings about effects that the user does not control, and about other possible causes of a violation. */
  readonly caveats: readonly string[];
}

export interface PendingMessage {
  /** The arguments that identify this message in a command, such as `n1 n2 RequestVote`. */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly type: string;
  /** The message, with node names instead of IDs. */
  readonly content: unknown;
  /** False if the link keeps messages in order and an earlier message is still in flight. */
  readonly canDeliver: boolean;
  readonly canDuplicate: boolean;
}

export interface PendingEvent {
  readonly command: string;
  readonly node: string;
  /** The timer's name and key, or null if the event is not a timer. */
  readonly timer: string | null;
  readonly text: string;
  readonly dueUs: Microseconds;
}
