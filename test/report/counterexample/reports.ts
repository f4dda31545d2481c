import { runSeed } from '../../../src/core/runner/run.ts';
import { resultOfSeed } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { explainJob } from '../../../src/operations/jobs/explain/explain-failure.ts';
import { type Explanation, failureOf } from '../../../src/operations/jobs/explain/failure.ts';
import { subjectOf } from '../../../src/operations/jobs/subject.ts';
import { defaultReport } from '../../../src/report/index.ts';
import { plainPainter } from '../../../src/report/painter.ts';

interface Choice {
  readonly bug?: string;
  /** The position of the variant. */
  readonly index?: number;
  /** Set to skip the search for the faults that the failure needs. */
  readonly isQuick?: boolean;
}

/** Runs and explains one seed as `splitbrain run` does, and returns the default report at 80 columns. */
export function reportOfSeed(text: string, seed: number, { bug, index = 0, isQuick = false }: Choice = {}) {
  const source = { file: 'scenario.yaml', text };
  const { scenarios, problems } = loadScenarios({ ...source, registry: defaultRegistry(), bug });
  if (problems.length > 0) throw new Error(problems[0]!.message);
  const scenario = scenarios[index]!;
  const result = resultOfSeed(scenario, runSeed(scenario, seed).result);
  const changes = { overrides: [], bug: bug ?? null, variant: null };
  const subject = subjectOf(scenario, { source, changes, index }, false);
  let explanation: Explanation | undefined;
  for (const update of explainJob(subject, { ...failureOf(result), strict: false }, { stop: null })) {
    if (typeof update === 'object') explanation = update;
    if (isQuick && explanation !== undefined) break;
  }
  const detail = { ...explanation!, artifact: 'splitbrain-failures/scenario-1.json' };
  const options = { painter: plainPainter, columns: 80, failureOf: () => detail };
  return { text: defaultReport([result], options), verdict: result.verdict, result, detail };
}
