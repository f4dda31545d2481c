import { withCommas } from '../../../base/text/quantities.ts';
import { NO_REMEDY } from '../../facts/facts.ts';
import { seedCount } from '../../sweep/wording.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface Found extends Finding<'budget-spent' | 'seeds-not-run'> {
  readonly missing: number;
  readonly planned: number;
}

export const missingSeeds: Rule<Found> = {
  start: () => ({ finish }),
  word: ({ kind, missing, planned }) => ({
    message: `${withCommas(missing)} of ${seedCount(planned)} did not run`,
    remedy: kind === 'seeds-not-run' ? 'Let all seeds run' : NO_REMEDY,
  }),
};

function finish({ seeds: { planned, run }, fewerWillDo }: Totals): readonly Found[] {
  if (run >= planned) return [];
  return [{ kind: fewerWillDo && run > 0 ? 'budget-spent' : 'seeds-not-run', missing: planned - run, planned }];
}
