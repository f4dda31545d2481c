// A check can pass although some of its deadlines were waived or not reached. Every report then gives the counts.

import { plural, withCommas } from '../../text/quantities.js';
import type { ScenarioResult } from '../result.js';
import type { Windows } from '../sweep/evidence.js';
import type { Fact } from '../verdict/facts.js';
import { checkedEntriesOf } from './checked-entries.js';

type Totals = Pick<ScenarioResult, 'scenario' | 'expectations' | 'evidence'>;

/** Such as `3 of 6 deadlines met, 2 waived, 1 not reached`, for a check that has missed none. */
export function countsInWords({ count, interrupted: { met, waived }, unreached }: Windows): string {
  const allMet = count + met;
  return [
    `${withCommas(allMet)} of ${plural(allMet + waived + unreached, 'deadline')} met`,
    ...(waived > 0 ? [`${withCommas(waived)} waived`] : []),
    ...(unreached > 0 ? [`${withCommas(unreached)} not reached`] : []),
  ].join(', ');
}

/** Most reports list only the checks that failed or are inconclusive, so the line of any other check is also a note. */
export function unjudgedDeadlines({ scenario, expectations, evidence }: Totals): readonly Fact[] {
  return checkedEntriesOf(scenario, expectations).flatMap(({ index, title, result }): Fact[] => {
    const { unjudged, late } = evidence.windows[index]!;
    if (unjudged === 0 || late.seeds > 0 || result.verdict === 'inconclusive') return [];
    return [
      { kind: 'unjudged-deadlines', check: result.name, line: result.line, message: `${title}: ${result.detail}` },
    ];
  });
}
