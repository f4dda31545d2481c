// The names under which results list the checks of a plugin. They apply even if a scenario checks no properties.

/** A program has called a feature that is not simulated. */
export const NOT_SIMULATED = 'program';

/** A test has not finished. */
export const TESTS = 'tests';
