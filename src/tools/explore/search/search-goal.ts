export { twoLeaders } from '../../../core/scenario/sections/examples/goal.ts';

/** The names of the goals that are not marks: the state in `explore.reach`, and any outcome of the protocol. */
export const THE_STATE = 'the state';
export const AN_OUTCOME = 'an outcome';

/** The goal, order and depth limit of a search. */
export interface Question {
  /**
   * The search order. With `deviations`, the search starts with the executions that deviate least from the default
   * schedule. With `steps`, the search starts with the shortest executions.
   */
  readonly by: 'deviations' | 'steps';
  /** The maximum number of deviations or steps. */
  readonly most: number;
  /** A coverage mark or another goal to search for instead of a violation, or null. */
  readonly goal: string | null;
  /** The number of steps to spend on random walks before the search. */
  readonly walks?: number;
}
