import type { CheckTotals } from '../../sweep/check-totals.ts';
import type { Totals } from '../rule.ts';

/** The outcome of the checks of a sweep or a hunt. */
export interface Checked extends Pick<Totals, 'scenario' | 'hasVerdict' | 'idleDefaults'> {
  readonly seeds: { readonly run: number; readonly passed: number };
  readonly evidence: CheckTotals;
  readonly leftToOtherSeeds?: Totals['leftToOtherSeeds'];
  readonly isCheckedInOtherDrills?: boolean;
  /** A hunt has no figures, and ignores bounds on them. */
  readonly isHunt?: boolean;
}

/** A gap in the evidence matters only to a result that would otherwise pass. */
export function haveAllPassed({ seeds }: Pick<Checked, 'seeds'>): boolean {
  return seeds.run > 0 && seeds.passed === seeds.run;
}
