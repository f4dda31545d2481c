/**
 * The linearizability checker's budget for jobs that try many runs: a tenth of the usual budget. A history that needs
 * more would take as long as hundreds of other runs.
 */
export const SEARCH_BUDGET = 2_000_000;
