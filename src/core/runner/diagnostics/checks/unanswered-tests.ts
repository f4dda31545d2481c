import { IN_REASON } from '../../facts/facts.ts';
import type { Finding, Rule } from '../rule.ts';
import { type Checked, haveAllPassed } from './checked.ts';

interface Found extends Finding<'idle-check'> {
  readonly why: string;
}

/** Reports a callback of a test that ran in no seed. In each single seed, a fault may explain that. */
export const unansweredTests: Rule<Found, Checked> = {
  start: () => ({
    finish(checked) {
      const [why] = checked.evidence.examined.unansweredCallbacks;
      return why === undefined || !haveAllPassed(checked) ? [] : [{ kind: 'idle-check', why }];
    },
  }),
  word: ({ why }) => ({ message: `in every seed, ${why}`, remedy: IN_REASON }),
};
