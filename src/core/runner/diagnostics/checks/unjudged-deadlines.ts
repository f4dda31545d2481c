import { checkedEntriesOf } from '../../checks/checked-entries.ts';
import type { Finding, Rule, Totals } from '../rule.ts';

interface Found extends Finding<'unjudged-deadlines'> {
  readonly title: string;
  /** The check's own line, which has the counts. */
  readonly detail: string;
}

/**
 * A check can pass although some of its deadlines were waived or not reached. Most reports list only the checks that
 * failed or are inconclusive, so the line of such a check is also a note.
 */
export const unjudgedDeadlines: Rule<Found> = {
  start: () => ({ finish }),
  word: ({ title, detail }) => ({ message: `${title}: ${detail}` }),
};

function finish({ scenario, expectations, evidence }: Totals): readonly Found[] {
  return checkedEntriesOf(scenario, expectations).flatMap(({ index, title, result }) => {
    const { unjudged, late } = evidence.windows[index]!;
    if (unjudged === 0 || late.seeds > 0 || result.verdict === 'inconclusive') return [];
    return [{ kind: 'unjudged-deadlines', check: result.name, line: result.line, title, detail: result.detail }];
  });
}
