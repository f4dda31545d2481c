import type { Json } from '../models/model.ts';
import type { HistoryEvent } from '../workloads/history.ts';

/** An event as it appears in a file, before it is interpreted for a model. */
export interface ParsedEvent extends Omit<HistoryEvent, 'key'> {
  /** The event's key, or null if it has none. */
  readonly key: string | null;
  /** The record has a single value, which is the result of a read or the argument of any other operation. */
  readonly isOnlyValue?: boolean;
  /** The process number in the file. It differs from `process` if the client has another operation in flight. */
  readonly client?: number;
  /** The record has `:final? true`, which marks a read made after the system had time to converge. */
  readonly isFinal?: true;
}

/**
 * A time in any unit, as the sum of two numbers. One number cannot hold Unix nanoseconds exactly, and rounding would
 * make consecutive operations concurrent.
 */
export type Instant = readonly [rounded: number, rest: number];

export type Outcome = 'ok' | 'fail' | 'info';

/** A complete operation that was parsed from a single record. */
export interface ParsedCall {
  readonly process: number;
  readonly f: string;
  readonly key: string | null;
  readonly asked: Json;
  readonly returned: Json;
  readonly isOnlyValue: boolean;
  /** The outcome, or null if the operation ended and the record does not say how. */
  readonly outcome: Outcome | null;
  /** Whether the record also allows that the outcome is unknown. */
  readonly mayBeUnknown: boolean;
  readonly start: Instant;
  /** The end time, or null if the operation never completed. */
  readonly end: Instant | null;
}

export const EXAMPLE_EVENT = '{"process":0,"type":"invoke","f":"write","key":"x","value":1}';

export const eventTypes: readonly string[] = ['invoke', 'ok', 'fail', 'info'];

/** Whether a process is the one under which Jepsen records its faults. */
export function isNemesis(process: string): boolean {
  return /^:?nemesis/.test(process);
}

/** Receives the parsed events of a file, each with its 1-based source line. */
export interface EventTaker {
  /** @throws Error that states what was expected and what was found */
  take(event: ParsedEvent, line: number): void;
  /** Called after the last event. */
  end?(): void;
}
