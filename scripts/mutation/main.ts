import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import picomatch from 'picomatch';
import { type Mutant, mutantsOf } from './mutants.ts';
import { DEFAULT_TARGET, TARGETS } from './targets.ts';
import { TestProcess } from './test-process.ts';
import { type Baseline, type Outcome, tryMutant } from './trial.ts';
import { digest, filesMatching, Workspace } from './workspace.ts';

export interface Options {
  /** Files, globs or names of targets. */
  readonly sources?: readonly string[];
  readonly tests?: readonly string[];
  readonly seed: number;
  readonly sample: number;
  readonly budget: number;
}

const BASELINE_LIMIT_SECONDS = 600;

function testsOf(file: string): readonly string[] {
  const target = [...TARGETS.values()].find(({ sources }) => picomatch.isMatch(file, [...sources]));
  return (target ?? DEFAULT_TARGET).tests;
}

/** Draws a uniform sample, and keeps the order of the source. */
function sampleOf(mutants: readonly Mutant[], { seed, sample }: Options): Mutant[] {
  const lots = mutants.map(({ id }) => digest(String(seed), id));
  const drawn = new Set(lots.toSorted().slice(0, sample));
  return mutants.filter((_, index) => drawn.has(lots[index]!));
}

async function baselineOf(vitest: TestProcess, file: string, text: string): Promise<Baseline> {
  const all = await vitest.run({ file, limit: BASELINE_LIMIT_SECONDS });
  const none = await vitest.run({ file, tests: [], limit: BASELINE_LIMIT_SECONDS });
  if (all === null || !none?.hasPassed) {
    throw new Error(`${file} cannot run even without a mutant. To see why, use: npx vitest run ${file}`);
  }
  for (const { name, hasPassed } of all.tests) {
    if (!hasPassed) console.error(`Ignoring a test that fails without a mutant: ${file} > ${name}`);
  }
  return { ...all, file, text, loadSeconds: none.seconds };
}

function isCaught(outcome: Outcome): boolean {
  return outcome === 'caught' || outcome === 'hung or crashed';
}

function printMutant({ file, line, original, replacement }: Mutant, outcome: Outcome): void {
  const oneLine = (code: string) => code.replace(/\s+/g, ' ');
  console.log(`${file}:${line} ${outcome}\n  - ${oneLine(original)}\n  + ${oneLine(replacement)}`);
}

function printSummary(outcomes: readonly Outcome[], population: number): void {
  const caught = outcomes.filter(isCaught).length;
  console.log(`The tests caught ${caught} of ${outcomes.length} mutants, which were drawn from ${population}.`);
  for (const outcome of new Set(outcomes.toSorted())) {
    console.log(`  ${outcome}: ${outcomes.filter((each) => each === outcome).length}`);
  }
}

export async function testMutants(root: string, options: Options): Promise<void> {
  const globs = options.sources?.flatMap((source) => TARGETS.get(source)?.sources ?? source);
  const sources = filesMatching(root, globs ?? DEFAULT_TARGET.sources);
  const tests = filesMatching(root, options.tests ?? [...new Set(sources.flatMap(testsOf))]);
  const population = sources.flatMap((file) => mutantsOf(file, readFileSync(join(root, file), 'utf8')));
  const mutants = sampleOf(population, options);
  const workspace = new Workspace(root, options, mutants);
  const vitest = new TestProcess(workspace.directory);
  const baselines: Baseline[] = [];
  const outcomes: Outcome[] = [];
  try {
    for (const file of tests) {
      console.error(`Test file ${baselines.length + 1} of ${tests.length}: ${file}`);
      baselines.push(await workspace.once(file, () => baselineOf(vitest, file, workspace.read(file))));
    }
    for (const mutant of mutants) {
      console.error(`Mutant ${outcomes.length + 1} of ${mutants.length}: ${mutant.file}:${mutant.line}`);
      const outcome = await workspace.once(mutant.id, () => tryMutant(vitest, mutant, baselines, options.budget));
      outcomes.push(outcome);
      // A hang is shown too, because no assertion confirms it.
      if (outcome !== 'caught') printMutant(mutant, outcome);
    }
  } finally {
    vitest.stop();
  }
  printSummary(outcomes, population.length);
  workspace.remove();
}
