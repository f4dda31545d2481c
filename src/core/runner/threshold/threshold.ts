import type { Unit } from '../../metrics/statistics/statistics.ts';
import type { Verdict } from '../../verdicts/verdicts.ts';

/** The result of `find`. Values are written as in a scenario, such as `250ms`. */
export type Threshold = {
  readonly goal: 'smallest' | 'largest';
  readonly path: string;
  /** The best value that passes and is confirmed, or null if there is none. */
  readonly firstPassing: string | null;
  /** Its neighbour that does not pass, or null if there is none. */
  readonly lastFailing: string | null;
  /** The expectation that this neighbour does not meet. It is null if the search did not finish. */
  readonly decidedBy: string | null;
  /** The value whose safety violation or exception leaves the search without an answer. `decidedBy` then names it. */
  readonly violatedAt?: string | undefined;
  /** False if a value beyond `firstPassing` fails. */
  readonly isMonotonic: boolean;
  /** The seeds that confirmed the answer, none of which the search had used. */
  readonly confirmedBy: { readonly first: number; readonly last: number } | null;
  /** What the figures of `tried` measure: the deciding metric, or else the fraction of seeds that fail. */
  readonly plotted: { readonly name: string; readonly unit: Unit };
  /** In ascending order. A figure is null if it has no samples or is censored. */
  readonly tried: readonly {
    readonly value: string;
    readonly verdict: Verdict;
    readonly cause: string | null;
    readonly figure: number | null;
    readonly isCensored?: boolean | undefined;
    /** The least that a censored figure can be, if that is known. */
    readonly lowerLimit?: number | undefined;
    /** Why the value is inconclusive, or fails only in a rerun, in one sentence. */
    readonly reason?: string | undefined;
    /** The flags that make the same command run only this value's sweep. Earlier releases did not record them. */
    readonly flags?: string | undefined;
  }[];
};

/** The cause of a value that passed, but was not simulated as written. */
export const CUT_SHORT = 'cut short by run.for';

/** The cause of a value that passed with a bound which the runs could not have broken. */
export const UNTESTED = 'bound not tested';

export function isUnfinished({ firstPassing, decidedBy }: Threshold): boolean {
  return firstPassing === null && decidedBy === null;
}
