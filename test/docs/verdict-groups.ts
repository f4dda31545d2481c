import type { rules, Severity } from '../../src/verdicts/table.js';

type Group = readonly [meaning: string, action: string];

/** What the facts of one rule and one severity mean to a user. A new row of the verdict table joins its group. */
export const VERDICT_GROUPS: Record<keyof typeof rules, Partial<Record<Severity, Group>>> = {
  safety: {
    fail: [
      'Something forbidden happened, or something required never did.',
      'Replay the seed. If an event is missing, add faults or seeds.',
    ],
    inconclusive: [
      'A gap in the simulator may have caused the failure.',
      'Run without the feature that is not simulated.',
    ],
    warning: [
      'Something forbidden happens under other faults than those that you wrote.',
      'Follow the message to reproduce it.',
    ],
    note: ['You have allowed a failure, or a gap had no part in it.', 'Nothing.'],
  },
  liveness: {
    fail: ['The system recovered too late, or never.', 'Fix it, or allow more time with `within`.'],
    inconclusive: [
      'A test did not finish, and the system may not be to blame.',
      'Give it more time, or correct `run.tests`.',
    ],
    warning: [
      'Something stopped or was slow, and only you know whether it may.',
      'Fix it, or write the line that the report prints.',
    ],
    note: ['A stop is excused, or operations or a leader returned late in the continuation.', 'Nothing.'],
  },
  evidence: {
    inconclusive: ['A check or a fault was not exercised, so a pass would show nothing.', 'Exercise it, or remove it.'],
    warning: [
      'The scenario probably tests less than you intended.',
      'Correct the setting or the code that the message names.',
    ],
    note: ['Something that you did not ask for was not covered.', 'Nothing, unless you rely on it.'],
  },
  scope: {
    inconclusive: [
      'Some runs are missing, or cannot be trusted.',
      'Let the command finish, or remove the nondeterminism.',
    ],
    warning: ['A seed may not be reproducible.', "Use only the simulator's clock and random numbers."],
    note: ['The way in which the seeds ran limits the result.', 'Nothing.'],
  },
  bounds: {
    fail: ['A measurement misses its bound.', 'Replay the worst seed.'],
    inconclusive: [
      'The runs did not observe enough to decide a bound.',
      'Lengthen the run, add seeds, or vary the time of the fault.',
    ],
    warning: ['A bound holds, but may not measure what you care about.', 'Bound the metric that the message names.'],
    note: ['A figure needs a qualification.', 'Read it before you quote the figure.'],
  },
  tools: {
    fail: [
      'The result is worse than its baseline, or a goal is unreachable.',
      'Fix the cause, or record a new baseline.',
    ],
    inconclusive: [
      'A comparison or a search is incomplete.',
      'Add the missing seeds or scenarios, or allow more time.',
    ],
    warning: [
      'A few seeds suggest a regression, or the baseline lacks a scenario.',
      'Run more seeds, or record a new baseline.',
    ],
    note: ['A failure is not new, or a difference is small.', 'Nothing.'],
  },
};
