import type { Subject } from '../../jobs/subject.js';
import type { Diagnostic, ScenarioResult } from '../../runner/result.js';
import { scenarioVerdict, worstVerdict } from '../../verdicts/verdicts.js';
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

export function withNote(result: ScenarioResult, note: Diagnostic | undefined): ScenarioResult {
  if (note === undefined) return result;
  const noted = { ...result, diagnostics: [...result.diagnostics, note] };
  return { ...noted, verdict: worstVerdict([result.verdict, scenarioVerdict(noted)]) };
}
