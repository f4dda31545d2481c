import { isKnown, isSameFinding } from '../../../core/runner/checks/findings.ts';
import type { RunResult, RunViolation } from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { findingName } from '../../../core/verdicts/verdicts.ts';
import type { Job } from '../../../operations/jobs/job.ts';
import { FileNames, type RandomName } from './file-names.ts';
import { FileTrial } from './file-trial.ts';
import { observedRun, type PointRun } from './observed-run.ts';
import type { Attempt } from './plan.ts';
import { Reduction, violationOf } from './reduction.ts';
import { PointScenarios } from './scenarios.ts';
import { windowOf } from './window-names.ts';

export interface ReduceInput extends PointRun {
  /** Null if no fault was added. */
  readonly attempt: Attempt | null;
  readonly randomNames: readonly RandomName[];
  readonly strict: boolean;
}

/** A run whose violations have their windows. It passes if `expect.known` lists them all. */
export interface ReducedRun extends PointRun {
  /** The same failure with the fewest faults. */
  readonly simplest?: PointRun | undefined;
}

/** Reduces a failure and names its window. If that window is known, the job looks for another failure in the same run. */
export const reduceJob: Job<ReduceInput, never, ReducedRun> = function* (subject, input) {
  const scenarios = PointScenarios.of(subject);
  const names = new FileNames(input.randomNames);
  const faultless = scenarios.with([], subject.scenario.run.forUs, 0);
  const spared: string[] = [];
  const known: RunViolation[] = [];
  const run = (document: Document, trial = new FileTrial(names, spared)) =>
    observedRun(scenarios, document, input.strict, { trial });
  function* runIfValid(document: Document) {
    return scenarios.isValid(document) ? yield* run(document) : null;
  }
  /** A saved scenario cannot spare a file, so its result must come from an ordinary run. */
  function* asSaved({ document, result: tried }: PointRun): Interruptible<PointRun> {
    if (spared.length === 0) return { document, result: tried };
    const { result } = yield* observedRun(scenarios, document, input.strict);
    return result.verdict === 'fail' ? { document, result } : { document: input.document, result: input.result };
  }
  for (let { document } = input; ;) {
    const current = yield* run(document);
    const found = violationOf(current.result);
    // A failure that does not repeat still counts.
    if (found === undefined)
      return { document, result: known.length > 0 ? withWindows(current.result, known) : input.result };
    const simplest = yield* new Reduction(current, runIfValid, input.randomNames).run(input.attempt);
    const window = input.attempt && (yield* windowOf(simplest, { names, spared, faultless, run }));
    const violation = { ...found, ...(window && { window: window.name }) };
    if (!isKnown(violation, subject.scenario.expect))
      return {
        document,
        result: withWindows(current.result, [...known, violation]),
        simplest: yield* asSaved(simplest),
      };
    known.push({ ...violation, known: true, expected: true });
    if (window?.loss === undefined) document = accepting(found, document);
    else spared.push(window.loss);
  }
};

function withWindows(result: RunResult, named: readonly RunViolation[]): RunResult {
  const others = result.violations.filter((each) => !named.some((other) => isSameFinding(each, other)));
  return { ...result, violations: [...named, ...others] };
}

function accepting(violation: RunViolation, document: Document): Document {
  const expect = document.expect as Document;
  return { ...document, expect: { ...expect, known: [expect.known, findingName(violation)].flat() } };
}
