import type { Subject } from '../../jobs/subject.js';
import { hostOf } from '../../protocols/kit/host.js';
import { plainPainter } from '../../report/painter.js';
import { defaultReport } from '../../report/terminal/default-report.js';
import type { ScenarioResult } from '../../runner/result.js';
import { MemoryStore, Sweep } from '../../runner/sweep/sweep.js';
import { diagnosticOf } from '../../runner/verdict/facts.js';
import { hasCounterexample } from '../../runner/verdict/verdicts.js';
import { countSeeds } from '../../scenario/sections/seeds.js';
import { parseChanges } from '../load/changes.js';
import { selectScenarios } from '../load/select.js';
import type { WorkerPool } from '../pool/pool.js';
import type { Stop } from '../pool/stop.js';
import { explainFailures } from '../sweeps/explain-failures.js';
import { runScenarios, type SubjectSeeds } from '../sweeps/run-scenarios.js';

export interface RerunPlan {
  readonly pool: WorkerPool;
  readonly strict: boolean;
  readonly stop: Stop;
}

/** The results of saved scenarios. */
export interface Rerun {
  readonly subjects: readonly Subject[];
  readonly results: readonly ScenarioResult[];
}

export const NOTHING_RERUN: Rerun = { subjects: [], results: [] };

/**
 * The number of other seeds that must pass before a failure counts as fixed. The number is lower for external programs,
 * which are much slower than node classes.
 */
const OTHER_SEEDS = { classes: 100, programs: 10 } as const;

/**
 * Runs saved scenarios. If a scenario passes with its saved seed, other seeds are tried too. Any change to a protocol's
 * timing or use of random numbers changes the run for that seed, so a pass does not show that the bug was fixed.
 *
 * @throws InvalidScenarioError
 */
export async function rerun(files: readonly string[], plan: RerunPlan): Promise<Rerun> {
  if (files.length === 0) return NOTHING_RERUN;
  const { subjects } = await selectScenarios(files, parseChanges({}), { pool: plan.pool });
  const sweeps = subjects.map((subject) => ({
    subject,
    seeds: { ranges: subject.scenario.run.seeds, partial: false },
  }));
  const results: ScenarioResult[] = [];
  for (const result of await sweep(sweeps, plan, Number.POSITIVE_INFINITY)) {
    const subject = subjects.find(({ scenario }) => scenario === result.scenario)!;
    const seemsFixed = result.verdict === 'pass' && countSeeds(result.scenario.run.seeds) === 1;
    results.push((seemsFixed && (await withOtherSeeds(subject, plan))) || result);
  }
  return { subjects, results };
}

/** Runs the scenario with other seeds. Returns null if they all pass too. */
async function withOtherSeeds(subject: Subject, plan: RerunPlan): Promise<ScenarioResult | null> {
  const { scenario } = subject;
  const last = OTHER_SEEDS[hostOf(scenario.protocol).isSlow ? 'programs' : 'classes'];
  const [result] = await sweep([{ subject, seeds: { ranges: [{ first: 1, last }], partial: true } }], plan, 1);
  if (result === undefined || result.verdict === 'pass') return null;
  if (result.seeds.failed === 0) return result;
  const failing = new Sweep(scenario, { seedsArePartial: true });
  const run = [...result.runs].at(-1)!;
  failing.add(run);
  const message = `the saved seed ${scenario.run.seeds[0]!.first} passes now, but seed ${run.seed} fails`;
  failing.report(diagnosticOf({ kind: 'remark', message }));
  return failing.finish();
}

async function sweep(sweeps: readonly SubjectSeeds[], plan: RerunPlan, maxFailures: number) {
  const fixed = { jobs: plan.pool.size, record: false, checkDeterminism: false, createStore: () => new MemoryStore() };
  return (await runScenarios(sweeps, { ...plan, ...fixed, maxFailures })).results;
}

/** Returns the text that `splitbrain run --quiet` prints for each result. */
export async function describeRerun({ subjects, results }: Rerun, plan: RerunPlan): Promise<readonly string[]> {
  const failures = await explainFailures(results.filter(hasCounterexample), {
    ...plan,
    subjects,
    jobs: plan.pool.size,
  });
  const failureOf = (result: ScenarioResult) => failures.get(result) ?? null;
  return results.map((result) =>
    defaultReport([result], { painter: plainPainter, columns: 80, quiet: true, failureOf }),
  );
}
