/** A search for a linearization of one object's operations. */
export interface Search {
  /** The number of steps so far. A step is one attempt to apply an operation, and slower work counts as several. */
  readonly steps: number;
  /** Continues until the total number of steps reaches `steps`, possibly overshooting slightly. */
  run(steps: number): SearchVerdict;
  /** The approximate memory in use, in bytes. */
  readonly bytes: number;
  /**
   * After a violation is found, returns the position of the response that cannot be linearized and the states that were
   * possible before that response.
   */
  blocked(): Blocked;
  /** After a linearization is found, returns its operations in order, or null if the search did not record them. */
  order(): number[] | null;
}

/** The outcome of a search. `gave-up` means that the search needs too much memory. */
export type SearchVerdict = 'running' | 'linearizable' | 'not-linearizable' | 'gave-up';

export interface Blocked {
  /** The index in `ObjectHistory.entries` of the response that cannot be linearized. */
  readonly entry: number;
  /** The IDs of the states that the object could have been in. */
  readonly states: readonly number[];
  /** True if other states may be possible. */
  readonly mayBeMore: boolean;
  /**
   * True if all earlier responses can be linearized. False if lookahead made the search fail early, in which case an
   * earlier response may also violate linearizability.
   */
  readonly isEarliest: boolean;
}

/** The maximum number of possible states to report. */
export const STATES_KEPT = 16;
