import { invocation } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { ScenarioResult } from '../../../core/runner/scenario-result.ts';
import { STEPS } from '../../../core/runner/steps/example-error.ts';
import { OutputError } from '../../../io/write-all.ts';
import { labelOf } from '../../../report/label.ts';
import { quoted } from '../../../report/reproduce.ts';
import type { Subject } from '../../jobs/subject.ts';
import type { OnWarning } from '../../options.ts';
import { shrinkRun } from '../../shrink.ts';
import { artifactNames } from '../formats/artifact.ts';
import type { Corpus } from './corpus.ts';
import { attemptText, type Rerun } from './rerun.ts';
import type { RerunPlan } from './rerun-plan.ts';

const SHRINK_BUDGET = '30s';
const STEP_DOES_NOT_APPLY = 'a step no longer applies; if the bug is fixed, update or delete this file';

/** Shrinks the first failing seed of each result, and adds it to the corpus unless the failure is already known. */
export async function keepFailures(
  corpus: Corpus,
  results: readonly ScenarioResult[],
  plan: RerunPlan & { readonly subjects: readonly Subject[]; readonly onWarning: OnWarning },
): Promise<void> {
  const { subjects, strict, pool, stop, onWarning } = plan;
  const names = artifactNames(subjects.map(({ scenario }) => scenario));
  for (const result of results) {
    const first = failureToKeep(result);
    if (first === null || stop.reason !== null) continue;
    const { scenario } = result;
    const { seed, keepsScenario } = first;
    const subject = subjects.find((each) => each.scenario === scenario)!;
    const name = names.get(scenario)!;
    const failure = `seed ${seed} of ${labelOf(scenario)}`;
    const notKept = (reason: string) => onWarning(`note: ${failure} was not kept in ${corpus.directory}: ${reason}`);
    if (scenario.given?.impossible != null) {
      notKept('its given state cannot occur, which is no bug of the protocol');
      continue;
    }
    try {
      const options = {
        timeBudget: SHRINK_BUDGET,
        output: corpus.pathOf(`${name}.yaml`),
        signal: stop.signal,
        isBudgeted: true,
        keepsScenario,
      };
      const { shrunk, lost } = await shrinkRun({ subject, seed, strict, artifact: null }, pool, options);
      if (shrunk === null) {
        notKept(lost ?? 'shrinking was stopped');
        continue;
      }
      const { property, cause } = shrunk.before.violation;
      const { file, isKnown } = await corpus.add(
        { name, document: subject.document, property, cause, text: shrunk.text },
        plan,
      );
      await corpus.addOriginal(file, { subject, shrunk }, plan);
      onWarning(
        isKnown
          ? `${file} already reproduces the failure of ${failure}: nothing new to keep.`
          : `✖ NEW    ${file}  kept: ${invocation.program} run ${quoted(file)}`,
      );
    } catch (error) {
      if (!(error instanceof UsageError || error instanceof OutputError)) throw error;
      notKept(error.text);
    }
  }
}

/**
 * Returns the first seed that violates a property, or else the first that reaches a forbidden mark. A correct system
 * may reach that mark with fewer nodes or other options, unless the user has forbidden it in every scenario.
 */
function failureToKeep({ scenario, evidence }: ScenarioResult): { seed: number; keepsScenario: boolean } | null {
  if (evidence.firstFailure !== null) return { seed: evidence.firstFailure.seed, keepsScenario: false };
  const forbidden = scenario.expect.never.find(({ mark }) => evidence.marks.has(mark));
  if (forbidden === undefined) return null;
  return { seed: evidence.marks.get(forbidden.mark)!.lowest!, keepsScenario: forbidden.scope !== 'every-scenario' };
}

/** Formats one log line for each result, such as `✖ FAILS  regressions/lock-one-holder.yaml`. */
export function regressionLines({ results, attempts }: Rerun): readonly string[] {
  return results.map((result) => {
    const { file, bug } = result.scenario;
    const attempt = attempts?.get(result);
    const passed = attempt?.doubt === null ? '✔ GONE ' : '– UNCONFIRMED';
    const word = { pass: passed, fail: '✖ FAILS', inconclusive: '◌ UNDECIDED' }[result.verdict];
    const remarks = [
      ...(bug === null ? [] : [`with the planted bug ${bug.name}`]),
      ...(result.evidence.undecided.has(STEPS) ? [STEP_DOES_NOT_APPLY] : []),
      ...(attempt ? [attemptText(attempt)] : []),
    ];
    return `${word}  ${file}${remarks.length === 0 ? '' : `  (${remarks.join('; ')})`}`;
  });
}
