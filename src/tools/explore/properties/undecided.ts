import type { CheckLog } from '../../../core/runner/checks/check-log.ts';
import { isUndecided } from '../../../core/runner/facts/seed-facts.ts';

export interface Undecided {
  readonly property: string;
  readonly why: string;
  /** True if too few operations succeeded. */
  readonly isVacuous?: boolean | undefined;
}

/** Returns the checks that a run has left undecided. A search has no time, so it omits the advice to run for longer. */
export function undecidedIn({ facts }: Pick<CheckLog, 'facts'>): readonly Undecided[] {
  return facts.filter(isUndecided).map(({ property, message, finding, isVacuous }) => {
    return { property, why: finding === undefined ? message : `${finding} in some runs`, isVacuous };
  });
}
