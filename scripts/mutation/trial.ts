// Chooses and runs the tests for one mutant.
import { dirname } from 'node:path';
import type { Request, Response } from './messages.ts';
import type { Mutant } from './mutants.ts';
import type { TestProcess } from './test-process.ts';

/** The results of a test file without a mutant. */
export interface Baseline extends Response {
  readonly file: string;
  readonly text: string;
  readonly loadSeconds: number;
}

export type Outcome = 'caught' | 'hung or crashed' | 'survived' | 'survived the tests within the budget';

interface Batch {
  readonly file: string;
  readonly tests: string[];
  seconds: number;
}

/** A test whose file imports from the mutant's folder is preferred to other tests that are this much faster. */
const RELATED_WEIGHT = 20;
/** Tests hang if they are this much slower than the baseline, plus a margin for compilation and garbage collection. */
const HANG_FACTOR = 5;
const HANG_MARGIN_SECONDS = 2;

/** Returns the tests that reach a mutant, with the cheapest and most closely related first. */
function candidatesFor({ id, file }: Mutant, baselines: readonly Baseline[]) {
  const candidates = baselines.flatMap((baseline) => {
    const weight = baseline.text.includes(`${dirname(file)}/`) ? RELATED_WEIGHT : 1;
    const affectsAll = baseline.reached.includes(id);
    return baseline.tests
      .filter((test) => test.hasPassed && (affectsAll || test.reached.includes(id)))
      .map((test) => ({ baseline, test, rank: (baseline.loadSeconds + test.seconds) / weight }));
  });
  return candidates.sort((a, b) => a.rank - b.rank);
}

function planFor(mutant: Mutant, baselines: readonly Baseline[], budget: number) {
  const batches: Batch[] = [];
  for (const { baseline, test } of candidatesFor(mutant, baselines)) {
    const planned = batches.reduce((sum, { seconds }) => sum + seconds, 0);
    if (planned >= budget) return { batches, isComplete: false };
    let batch = batches.find(({ file }) => file === baseline.file);
    if (batch === undefined) {
      batch = { file: baseline.file, tests: [], seconds: baseline.loadSeconds };
      batches.push(batch);
    }
    batch.tests.push(test.id);
    batch.seconds += test.seconds;
  }
  return { batches, isComplete: true };
}

/** Whether the tests that failed with a mutant pass without it. They may instead depend on tests that were skipped. */
async function passesControl(vitest: TestProcess, control: Request): Promise<boolean> {
  if ((await vitest.run(control))?.hasPassed) return true;
  // The mutant may have damaged something that the tests share.
  vitest.stop();
  return (await vitest.run(control))?.hasPassed ?? false;
}

export async function tryMutant(
  vitest: TestProcess,
  mutant: Mutant,
  baselines: readonly Baseline[],
  budget: number,
): Promise<Outcome> {
  const { batches, isComplete } = planFor(mutant, baselines, budget);
  for (const { file, tests, seconds } of batches) {
    const limit = HANG_MARGIN_SECONDS + HANG_FACTOR * seconds;
    const response = await vitest.run({ file, tests, limit, mutant: mutant.id });
    if (response?.hasPassed) continue;
    const started = response?.tests.map(({ id }) => id) ?? tests;
    if (await passesControl(vitest, { file, tests: started, limit })) return response ? 'caught' : 'hung or crashed';
  }
  return isComplete ? 'survived' : 'survived the tests within the budget';
}
