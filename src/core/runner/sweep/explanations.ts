import { NAMED_SUSPICIONS } from '../outages/explanation.ts';
import type { RunExplanation, RunResult } from '../run-result.ts';

/** Keeps the explanations of the few seeds that a report describes. */
export class Explanations {
  ofFirstFailure: RunExplanation | undefined;
  ofLongestOutage: RunExplanation | undefined;
  /** The first cause that any run has named. A late decision has one, although it is no outage. */
  firstObstacle: string | undefined;
  /** The names of the bounds that the seed with the longest outage misses. */
  missedWithLongestOutage: readonly string[] = [];
  /** The latest of the runs' `lateDecisionUs`, or 0. */
  lateDecisionUs = 0;
  /** Some of the false suspicions in words, and whether there were others. */
  readonly falseSuspicions = { named: new Set<string>(), hasMore: false, seeds: 0 };

  add(
    { explanation }: RunResult,
    is: { readonly firstFailure: boolean; readonly longestOutage: boolean; readonly outsideBounds?: readonly string[] },
  ): void {
    if (is.firstFailure) this.ofFirstFailure = explanation;
    if (is.longestOutage) this.ofLongestOutage = explanation;
    if (is.longestOutage) this.missedWithLongestOutage = is.outsideBounds ?? [];
    this.firstObstacle ??= explanation?.obstacle;
    this.lateDecisionUs = Math.max(this.lateDecisionUs, explanation?.lateDecisionUs ?? 0);
    if (explanation?.falseSuspicions === undefined) return;
    const totals = this.falseSuspicions;
    totals.seeds += 1;
    for (const pair of explanation.falseSuspicions) {
      if (totals.named.size < NAMED_SUSPICIONS) totals.named.add(pair);
      totals.hasMore ||= !totals.named.has(pair);
    }
  }
}
