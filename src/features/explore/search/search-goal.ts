import type { Scenario } from '../../../scenario/scenario.js';

/** The goal, order and depth limit of a search. */
export interface Question {
  /**
   * The search order. With `deviations`, the search starts with the executions that deviate least from the default
   * schedule. With `steps`, the search starts with the shortest executions.
   */
  readonly by: 'deviations' | 'steps';
  /** The maximum number of deviations or steps. */
  readonly most: number;
  /** A coverage mark to search for instead of a violation, or null. */
  readonly goal: string | null;
  /** The number of steps to spend on random walks before the search. */
  readonly walks?: number;
}

/**
 * Returns the name of the search goal for two simultaneous leaders, such as `two-leaders`, or null if the protocol has
 * no leader.
 */
export function twoLeaders({ protocol }: Scenario): string | null {
  return protocol.leaderRole == null ? null : `two-${protocol.leaderRole}s`;
}
