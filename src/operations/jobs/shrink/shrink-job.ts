import { runSeedInterruptibly } from '../../../core/runner/run.ts';
import { type Document, loadScenarios } from '../../../core/scenario/index.ts';
import { shrunkName } from '../../../core/scenario/shrunk-name.ts';
import { notationOf } from '../../../report/counterexample/notation.ts';
import { shrunkComment } from '../../../report/counterexample/shrunk.ts';
import { fileWindowsIn } from '../../../report/processes/find-windows.ts';
import type { Shrunk, StopName } from '../../../report/results/shrinking.ts';
import type { Job } from '../job.ts';
import { inspectWindows } from '../programs/windows.ts';
import { located } from './forbidden-marks.ts';
import { ShrinkSearch } from './shrink.ts';

export interface ShrinkInput {
  readonly seed: number;
  readonly strict: boolean;
  readonly maxRuns: number;
  readonly isBudgeted?: boolean | undefined;
  readonly keepsScenario?: boolean | undefined;
  readonly stop?: StopName | undefined;
  readonly otherProperties?: readonly string[] | undefined;
}

/** Shrinks a failing seed. Yields each smaller failing scenario. */
export const shrinkJob: Job<ShrinkInput, Shrunk, Pick<ShrinkSearch, 'found' | 'unshrinkable'>> = function* (
  { scenario, document, registry },
  input,
  control,
) {
  const search = new ShrinkSearch({ ...input, document, scenario, registry, file: scenario.file });
  let latest: Shrunk | null = null;
  for (const turn of search.steps()) {
    const { found } = search;
    if (found !== null && (found.after !== latest?.after || found.needs !== latest.needs)) {
      latest = found;
      yield found;
    }
    yield turn;
    // The last update carries the final number of runs.
    if (control.stop !== null && found !== null) yield found;
  }
  return { found: search.found, unshrinkable: search.unshrinkable };
};

export interface DescribeInput {
  readonly shrunk: Shrunk;
  readonly strict: boolean;
  /** The hunt that generated the original scenario, if any. */
  readonly drawnBy: string | null;
}

/** Returns the shrunk scenario with a new name. */
export function shrunkDocument(name: string, { after, end, stop, keepsScenario }: Shrunk): Document {
  const { document, violation } = after;
  const { scenario: _name, about: _about, faults, ...rest } = document;
  const outcome = stop === undefined ? `that violates ${violation.property}` : `in which ${stop.property} stops`;
  const shrunk = end === 'minimal' ? 'shrunk run' : 'partly shrunk run';
  return {
    scenario: shrunkName(name),
    about: `A ${keepsScenario ? 'run' : shrunk} ${outcome}.`,
    ...rest,
    ...(Array.isArray(faults) && faults.length > 0 ? { faults } : {}),
  };
}

/** Reruns a shrunk scenario with recording enabled, and returns the header comment for its file. */
export const describeShrunkJob: Job<DescribeInput, never, readonly string[]> = function* (
  { scenario, registry },
  { shrunk, strict, drawnBy },
) {
  const document = shrunkDocument(scenario.name, shrunk);
  const text = JSON.stringify(document);
  const [again] = loadScenarios({ file: scenario.file, text, registry, isUneditable: true }).scenarios;
  if (again === undefined) throw new Error('the shrunk scenario ran, but loading it a second time failed');
  const { record, result } = yield* runSeedInterruptibly(again, shrunk.after.seed, { strict, record: true });
  const trace = record?.trace ?? [];
  const windows = yield* inspectWindows(again, shrunk.after.seed, strict, fileWindowsIn(trace, shrunk.after.violation));
  // Only a recorded run collects the events that a violation cites.
  const { violation } = shrunk.after;
  const recorded = result.violations.find(({ message }) => message === violation.message);
  const after = { ...shrunk.after, violation: located(recorded ?? violation, trace) };
  // The reasons depend on the cluster's size and options, which shrinking may have changed.
  const notation = notationOf(again);
  return shrunkComment(scenario, { ...shrunk, after }, trace, { strict, drawnBy }, windows, notation);
};
