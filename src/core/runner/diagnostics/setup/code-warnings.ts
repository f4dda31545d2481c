import type { CheckTotals } from '../../sweep/check-totals.ts';
import type { Finding, Rule } from '../rule.ts';

interface Found extends Finding<'probable-mistake'> {
  readonly warning: string;
}

/** Repeats the runs' warnings about the user's code. */
export const codeWarnings: Rule<Found, { readonly evidence: CheckTotals }> = {
  start: () => ({
    finish: ({ evidence }) => evidence.seedFacts.warnings.map((warning) => ({ kind: 'probable-mistake', warning })),
  }),
  word: ({ warning }) => ({ message: warning }),
};
