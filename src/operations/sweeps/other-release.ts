import { version } from '../../core/base/version.ts';
import type { Subject } from '../jobs/subject.ts';
import type { SecondLook } from '../store/corpus/look-again.ts';
import type { RerunPlan } from '../store/corpus/rerun-plan.ts';

export function isOfOtherRelease({ scenario: { savedBy = version } }: Subject): boolean {
  return savedBy !== version;
}

/** Looks for the failure of a regression from another release. Returns null for any other scenario. */
export async function secondLookAt(subject: Subject, plan: RerunPlan): Promise<SecondLook | null> {
  return isOfOtherRelease(subject) ? (await import('../store/corpus/look-again.ts')).lookAgain(subject, plan) : null;
}
