import type { CheckLog } from '../../../runner/checks/check-log.js';
import { isUndecided } from '../../../runner/verdict/seed-facts.js';

export interface Undecided {
  readonly property: string;
  readonly why: string;
}

/**
 * Returns the checks that a run has left undecided. A search has no time, so it omits the advice to run for longer. Every
 * search has runs in which nothing has succeeded yet, so only the search as a whole can lack successes.
 */
export function undecidedIn({ facts }: Pick<CheckLog, 'facts'>): readonly Undecided[] {
  return facts
    .filter((fact) => isUndecided(fact) && !fact.isVacuous)
    .map(({ property, message, finding }) => {
      return { property, why: finding === undefined ? message : `${finding} in some runs` };
    });
}
