import type { EventuallyExpectation } from '../../../scenario/scenario.ts';
import type { Totals } from '../rule.ts';

export interface FirstMiss {
  readonly missed: EventuallyExpectation;
  readonly isInExtraTime: boolean;
}

/** Returns the sweep's first failure if it is one of liveness, and if the user could avoid it with other settings. */
export function firstMissOf({ scenario: { expect, run, outageCauses = [] }, evidence }: Totals): FirstMiss | null {
  const violation = evidence.firstFailure?.violation;
  if (violation === undefined || expect.areFixed) return null;
  const obstacle = evidence.explanations.ofFirstFailure?.obstacle ?? '';
  if (outageCauses.some(({ permanent }) => permanent?.includes(obstacle))) return null;
  const missed = expect.eventually.find(({ property }) => property === violation.property);
  return missed === undefined ? null : { missed, isInExtraTime: violation.atUs > run.forUs + run.settleUs };
}
