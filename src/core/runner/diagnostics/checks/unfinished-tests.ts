import { whyUnfinished } from '../../checks/unfinished-test.ts';
import { IN_REASON } from '../../facts/facts.ts';
import type { CheckTotals } from '../../sweep/check-totals.ts';
import type { UnfinishedSeeds } from '../../sweep/test-totals.ts';
import { whichSeeds } from '../../sweep/wording.ts';
import type { Finding, Rule } from '../rule.ts';

interface Found extends Finding<'test-unfinished'> {
  readonly unfinished: UnfinishedSeeds;
}

/** Reports the seeds in which a program was still waiting, although it finished in other seeds. */
export const unfinishedTests: Rule<Found, { readonly evidence: CheckTotals }> = {
  start: () => ({
    finish({ evidence }) {
      const { unfinished } = evidence.examined.tests;
      return unfinished === null ? [] : [{ kind: 'test-unfinished', unfinished }];
    },
  }),
  word: ({ unfinished }, { scenario }) => ({
    message: `${unfinished.test.role} finished in other seeds, but not in ${whichSeeds(unfinished)}: ${whyUnfinished(unfinished.test, scenario)}`,
    remedy: IN_REASON,
  }),
};
