import type { Json } from '../../models/model.ts';

/** The result of `step` if an operation's outcome is impossible in a state. */
export const ILLEGAL = -1;

/** The states of an object and the transitions between them. States and operation kinds are integer IDs. */
export interface States {
  readonly initial: number;
  /** The approximate memory in use, in bytes. */
  readonly bytes: number;
  /** The approximate time spent, in search steps. */
  steps: number;
  step(state: number, kind: number): number;
  /** Returns true if a grow-only object can get from this state to one that matches a read of this kind. */
  mayBecome(state: number, kind: number): boolean;
  /** Returns true if a write of this kind could have produced this state. */
  canLeadTo(kind: number, state: number): boolean;
  valueOf(state: number): Json;
}
