import type { Message, NodeId } from '../../../core/sim/message.ts';

/** A message arrives. */
export const DELIVER = 0;
/** A timer fires. */
export const FIRE_TIMER = 1;
/** A disk sync completes. */
export const FINISH_SYNC = 2;
/** A process crashes, or restarts. */
export const CRASH = 3;
export const RESTART = 4;
/** A process pauses, which means that its clock advances but it handles no events. */
export const PAUSE = 5;

export type ActionKind =
  typeof DELIVER | typeof FIRE_TIMER | typeof FINISH_SYNC | typeof CRASH | typeof RESTART | typeof PAUSE;

/** An event at one node. Equal events map to the same action and the same ID in every state. */
export interface Action {
  readonly id: number;
  readonly kind: ActionKind;
  readonly node: NodeId;
  /** The sender of a message; otherwise the node itself. */
  readonly from: NodeId;
  readonly message: Message | null;
  /** The message type or the timer name. */
  readonly name: string;
  /** The timer's argument. */
  readonly about: string | number | undefined;
  /** For a crash, true if a prefix of the unsynced writes may survive. */
  readonly isTorn: boolean;
  /** The number of messages sent before the node crashes during this action; null if it does not crash. */
  readonly crashesAfter: number | null;
}
