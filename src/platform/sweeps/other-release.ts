import type { Subject } from '../../jobs/subject.js';
import { version } from '../../version.js';
import type { SecondLook } from '../corpus/look-again.js';
import type { RerunPlan } from '../corpus/rerun-plan.js';

export function isOfOtherRelease({ scenario: { savedBy = version } }: Subject): boolean {
  return savedBy !== version;
}

/** Looks for the failure of a regression from another release. Returns null for any other scenario. */
export async function secondLookAt(subject: Subject, plan: RerunPlan): Promise<SecondLook | null> {
  return isOfOtherRelease(subject) ? (await import('../corpus/look-again.js')).lookAgain(subject, plan) : null;
}
