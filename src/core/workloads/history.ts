import { instant } from '../base/text/quantities.ts';
import type { Microseconds } from '../sim/message.ts';

/**
 * The multiplier of `commandId`. Sequence numbers stay far below this value, and session numbers stay far below 2³³.
 */
export const SEQUENCES = 2 ** 20;

/** Encodes a command as one number, which is a much cheaper key than a string. */
export function commandId(session: number, sequence: number): number {
  return session * SEQUENCES + sequence;
}

/** One line of a client history, as `--history` writes it and `check` reads it. */
export interface HistoryEvent {
  readonly process: number;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  readonly key: string;
  /** The operation's argument in an `invoke` event, or its result in an `ok` event. */
  readonly value: unknown;
  readonly timeUs: Microseconds;
  /**
   * This flag is set on a `fail` event if a server rejected the request without executing it. Such a failure reveals
   * nothing about the state.
   */
  readonly rejected?: true;
}

/** A client history in time order: an array, or a more compact structure for long histories. */
export interface History {
  readonly length: number;
  /** The event at a zero-based index; undefined past the end. */
  at(index: number): HistoryEvent | undefined;
  /** Returns the name of a process if the history file names its clients, and null otherwise. */
  nameOf?(process: number): string | null;
  /** Returns the line of an event, if the history comes from a file. */
  lineOf?(index: number): number;
}

export function placeOfEvent(history: History, index: number): string {
  return history.lineOf === undefined ? `event ${index}` : `line ${history.lineOf(index)}`;
}

/** Formats an event's time as `at 2.310 s`, or its place if the history has no timestamps. */
export function momentOf(history: History, index: number): string {
  const { timeUs } = history.at(index)!;
  return timeUs > 0 ? `at ${instant(timeUs)}` : `(${placeOfEvent(history, index)})`;
}
