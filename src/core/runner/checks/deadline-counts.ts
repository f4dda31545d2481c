// A check can pass although some of its deadlines were waived or not reached. Every report then gives the counts.

import { plural, withCommas } from '../../base/text/quantities.ts';
import type { Windows } from '../sweep/evidence.ts';

/** Such as `3 of 6 deadlines met, 2 waived, 1 not reached`, for a check that has missed none. */
export function countsInWords({ count, interrupted: { met, waived }, unreached }: Windows): string {
  const allMet = count + met;
  return [
    `${withCommas(allMet)} of ${plural(allMet + waived + unreached, 'deadline')} met`,
    ...(waived > 0 ? [`${withCommas(waived)} waived`] : []),
    ...(unreached > 0 ? [`${withCommas(unreached)} not reached`] : []),
  ].join(', ');
}
