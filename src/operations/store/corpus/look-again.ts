// Another release may run a seed differently, so a regression that it saved can pass although its bug remains.

import { version } from '../../../core/base/version.ts';
import { diagnosticOf } from '../../../core/runner/facts/facts.ts';
import type { Diagnostic, ScenarioResult } from '../../../core/runner/scenario-result.ts';
import type { Subject } from '../../jobs/subject.ts';
import { attemptText, rerunLoaded } from './rerun.ts';
import type { RerunPlan } from './rerun-plan.ts';

/** The outcome of looking for the failure of a regression that passes. */
export interface SecondLook {
  /** The run that fails, which may be one of the original scenario. */
  readonly failure: { readonly subject: Subject; readonly seed: number; readonly result: ScenarioResult } | null;
  readonly note: Diagnostic;
}

/** Looks for the failure as `--keep` does. Returns null unless the regression passes as it was saved. */
export async function lookAgain(saved: Subject, plan: RerunPlan): Promise<SecondLook | null> {
  const { subjects, results, attempts, searched } = await rerunLoaded(saved, plan);
  const [result] = results;
  if (result === undefined || !searched.has(result)) return null;
  const origin = `splitbrain ${saved.scenario.savedBy} saved this regression`;
  const seed = result.evidence.firstFailure?.seed;
  if (seed !== undefined) {
    const subject = subjects.find(({ scenario }) => scenario === result.scenario)!;
    const where = subject === saved ? '' : ' of the original scenario';
    const message = `${origin}. Its seed no longer fails, but seed ${seed}${where} does`;
    return { failure: { subject, seed, result }, note: diagnosticOf({ kind: 'other-seeds-tried', message }) };
  }
  const returned = result.diagnostics.find(({ kind }) => kind === 'fails-with-longer-faults');
  if (returned !== undefined) return { failure: null, note: returned };
  const attempt = attempts.get(result);
  if (attempt === undefined) {
    const message = `${origin}, and the search for its failure in other seeds did not finish`;
    const remedy = 'To see why, run its directory with --keep';
    return { failure: null, note: diagnosticOf({ kind: 'undecided', message, remedy }) };
  }
  const message = `${origin}, so other seeds were tried too: ${attemptText(attempt)}`;
  const remedy = `If the bug is fixed, write 'savedBy: ${version}' to run only the saved seed, with this release's names and defaults`;
  return { failure: null, note: diagnosticOf({ kind: 'other-seeds-tried', message, remedy }) };
}
