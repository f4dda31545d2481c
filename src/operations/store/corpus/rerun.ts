import { existsSync } from 'node:fs';
import { inBothForms } from '../../../core/base/text/commands.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { diagnosticOf } from '../../../core/runner/facts/facts.ts';
import type { Diagnostic, RunResult, RunViolation, ScenarioResult } from '../../../core/runner/scenario-result.ts';
import { STEPS } from '../../../core/runner/steps/example-error.ts';
import { MemoryStore, Sweep } from '../../../core/runner/sweep/sweep.ts';
import { isCheap, workOf } from '../../../core/runner/work.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { countSeeds } from '../../../core/scenario/sections/seeds.ts';
import { isRegression } from '../../../core/scenario/shrunk-name.ts';
import { commandVerdict, hasCounterexample } from '../../../core/verdicts/verdicts.ts';
import { readText } from '../../../io/text-file.ts';
import { plainPainter } from '../../../report/painter.ts';
import { defaultReport } from '../../../report/terminal/default-report.ts';
import { plural } from '../../../report/terminal/text.ts';
import { violationsOf } from '../../jobs/shrink/forbidden-marks.ts';
import type { Changes, Subject } from '../../jobs/subject.ts';
import { parseChanges } from '../../load/changes.ts';
import { readSource } from '../../load/load.ts';
import { selectScenarios } from '../../load/select.ts';
import { explainFailures } from '../../sweeps/explain-failures.ts';
import { runScenarios, type SubjectSeeds } from '../../sweeps/run-scenarios.ts';
import { withNote } from '../../sweeps/with-note.ts';
import { originalPathOf } from '../formats/regression-file.ts';
import { MOST_WORK, wouldHaveFailed } from './original.ts';
import { outdatedResult } from './outdated.ts';
import type { RerunPlan } from './rerun-plan.ts';
import { mayRepeat, stretched, withSlowerNetwork } from './stretched.ts';

/** The results of saved scenarios. */
export interface Rerun {
  readonly subjects: readonly Subject[];
  readonly results: readonly ScenarioResult[];
  /** What was tried for each result that passed. */
  readonly attempts?: ReadonlyMap<ScenarioResult, Attempt>;
}

/** The runs in which a saved failure did not occur again. */
export interface Attempt {
  readonly summary: string;
  /** Why these runs may have missed a bug that is still present, or null if they would probably have found it. */
  readonly doubt: string | null;
}

export const NOTHING_RERUN: Rerun = { subjects: [], results: [] };

/** The number of other seeds that must pass before a failure counts as fixed. */
const OTHER_SEEDS = { cheap: 100, costly: 10 } as const;
/** A file without an original gets more seeds, as far as `MOST_WORK` allows. */
const SEEDS_WITHOUT_ORIGINAL = 1000;
/** How much longer the faults or latencies become, and the work for each factor as a fraction of the work of the seeds that passed. */
const STRETCH = { factors: [4, 16], fractionOfWork: 0.5 } as const;

const FIX_OR_DELETE = 'Fix the cause, or delete the file if the system need not tolerate such faults';

/** What longer faults have shown. There is a diagnostic if they break the check of the saved failure. */
interface LongerFaults {
  readonly doubt: string;
  readonly diagnostic?: Diagnostic;
}

/** A scenario, with the number of its seeds that have passed. */
interface Passed {
  readonly subject: Subject;
  readonly seeds: number;
  readonly name: string;
}

/**
 * Runs saved scenarios. Any change to a protocol's timing or use of random numbers changes the run of a seed, so a pass
 * does not show that the bug was fixed. Other seeds are then tried, and so is the original scenario.
 */
export async function rerun(files: readonly string[], plan: RerunPlan): Promise<Rerun> {
  if (files.length === 0) return NOTHING_RERUN;
  const check = new RegressionCheck(plan, parseChanges({}));
  await check.run(files);
  return check;
}

/** Like `rerun`, for a scenario that has been loaded. Its `--set` and `--bug` also apply to its original. */
export async function rerunLoaded(subject: Subject, plan: RerunPlan): Promise<RegressionCheck> {
  const check = new RegressionCheck(plan, subject.changes);
  check.subjects.push(subject);
  await check.run([]);
  return check;
}

class RegressionCheck implements Rerun {
  readonly subjects: Subject[] = [];
  readonly results: ScenarioResult[] = [];
  readonly attempts = new Map<ScenarioResult, Attempt>();
  /** The results for which other runs than the saved ones were tried. */
  readonly searched = new Set<ScenarioResult>();
  private readonly plan: RerunPlan;
  private readonly changes: Changes;

  constructor(plan: RerunPlan, changes: Changes) {
    this.changes = changes;
    this.plan = plan;
  }

  async run(files: readonly string[]): Promise<void> {
    for (const file of files) {
      const { outdated } = await this.load(file);
      if (outdated !== undefined) this.results.push(outdated);
    }
    const sweeps = this.subjects.map((subject) => ({
      subject,
      seeds: { ranges: subject.scenario.run.seeds, partial: false },
    }));
    for (const saved of await sweep(sweeps, this.plan, Number.POSITIVE_INFINITY)) {
      const result = saved.verdict !== 'pass' && isFinal(saved) ? saved : await this.confirm(saved);
      if (result !== saved || this.attempts.has(result)) this.searched.add(result);
      this.results.push(result);
    }
  }

  /** A file that no longer loads gets an inconclusive result, so that the other files still run. */
  private async load(file: string): Promise<{ subjects: readonly Subject[]; outdated?: ScenarioResult }> {
    try {
      const { subjects } = await selectScenarios(file, this.changes);
      this.subjects.push(...subjects);
      return { subjects };
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      const source = readSource(file, this.changes.overrides);
      return { subjects: [], outdated: outdatedResult(file, source instanceof UsageError ? source : error) };
    }
  }

  /** Returns a pass if the failure does not occur in other seeds either. */
  private async confirm(saved: ScenarioResult): Promise<ScenarioResult> {
    const { scenario } = saved;
    const file = originalPathOf(scenario.file);
    const hasOriginal = existsSync(file);
    const tried = [`passed ${plural(saved.seeds.passed, 'saved seed')}`];
    let { neverFired } = saved;
    const subject = this.subjects.find((each) => each.scenario === scenario)!;
    const passed: Passed[] = [];
    if (countSeeds(scenario.run.seeds) === 1) {
      const ranges = [{ first: 1, last: otherSeeds(saved, hasOriginal) }];
      const others = await this.untilFailure(subject, ranges, saved);
      // Even if every seed of the shrunk file is undecided, the original can still show the bug.
      if (!showsFix(others, ranges) && (isFinal(others) || !hasOriginal)) return others;
      tried.push(`${plural(others.seeds.passed, 'seed')} of this file`);
      if (others.seeds.passed > 0) passed.push({ subject, seeds: others.seeds.passed, name: 'this file' });
      neverFired = neverFired.filter((path) => others.neverFired.includes(path));
    }
    const { subjects: originals, outdated } = hasOriginal ? await this.load(file) : { subjects: [] };
    if (outdated !== undefined) return outdated;
    let doubt: string | null = 'there is no original scenario to try';
    for (const original of originals) {
      const result = await this.untilFailure(original, original.scenario.run.seeds, saved);
      if (!showsFix(result, original.scenario.run.seeds)) return result;
      tried.push(`${plural(result.seeds.passed, 'seed')} of the original scenario`);
      passed.push({ subject: original, seeds: result.seeds.passed, name: 'the original scenario' });
      doubt = wouldHaveFailed(readText(file), result.seeds.passed)
        ? null
        : 'the failure may be too rare for these seeds';
    }
    const isUndecided = saved.verdict !== 'pass';
    // Steps that no longer apply need an edit, and a file that a user wrote must test what it says.
    if (isUndecided && (saved.evidence.undecided.has(STEPS) || !isRegression(scenario))) return saved;
    if (isUndecided) doubt = 'the saved seed could not be checked';
    // Shrinking has kept this fault, so the failure probably needs it.
    if (neverFired.length > 0) doubt = `${plural(neverFired.length, 'saved fault')} never fired`;
    const longer = await this.failureOfLongerFaults(passed, scenario);
    const result = withNote(isUndecided ? withoutSeeds(saved) : saved, longer?.diagnostic);
    doubt = longer?.diagnostic === undefined ? (doubt ?? longer?.doubt ?? null) : longer.doubt;
    doubt ??= await this.failureOfSlowerNetwork(passed, scenario);
    this.attempts.set(result, { summary: tried.join(', '), doubt });
    return result;
  }

  /** Longer faults may exceed what the user's scenario promises, so their failure never fails a regression. */
  private async failureOfLongerFaults(passed: readonly Passed[], saved: Scenario): Promise<LongerFaults | null> {
    let other: LongerFaults | null = null;
    for (const factor of STRETCH.factors) {
      for (const { subject, seeds, name } of passed) {
        const longer = stretched(subject, factor);
        if (longer === null) continue;
        const result = await this.sample(longer, seeds, factor);
        if (result === null) return { doubt: 'longer faults were not tried' };
        const run = firstFailure(result);
        if (run === undefined) continue;
        const doubt = `${name} fails if its faults or their delays last ${factor} times as long`;
        other ??= { doubt };
        const again = repeatedIn(run, longer.scenario, saved);
        if (again === undefined) continue;
        const message = `the failure returns with longer faults: ${doubt} (${again.property}, seed ${run.seed})`;
        return {
          doubt,
          diagnostic: diagnosticOf({ kind: 'fails-with-longer-faults', message, remedy: FIX_OR_DELETE }),
        };
      }
    }
    return other;
  }

  /** A correct system may rely on the latency that its scenario states, so a failure here is only a doubt. */
  private async failureOfSlowerNetwork(passed: readonly Passed[], saved: Scenario): Promise<string | null> {
    for (const factor of STRETCH.factors) {
      for (const { subject, seeds, name } of passed) {
        const slower = withSlowerNetwork(subject, factor);
        if (slower === null) continue;
        const result = await this.sample(slower, seeds, factor);
        if (result === null) return 'a slower network was not tried';
        const run = firstFailure(result);
        if (run !== undefined && repeatedIn(run, slower.scenario, saved) !== undefined)
          return `${name} fails if its messages take ${factor} times as long`;
      }
    }
    return null;
  }

  /** Runs a part of the seeds that passed in a stretched scenario, until one fails. Returns null if it is stopped. */
  private async sample(subject: Subject, seeds: number, factor: number): Promise<ScenarioResult | null> {
    const ranges = [{ first: 1, last: Math.ceil((seeds * STRETCH.fractionOfWork) / factor) }];
    const [result = null] = await sweep([{ subject, seeds: { ranges, partial: true } }], this.plan, 1);
    return this.plan.stop.reason === null ? result : null;
  }

  /** If a seed fails, the result contains only that seed. */
  private async untilFailure(
    subject: Subject,
    ranges: SubjectSeeds['seeds']['ranges'],
    saved: ScenarioResult,
  ): Promise<ScenarioResult> {
    const [result] = await sweep([{ subject, seeds: { ranges, partial: true } }], this.plan, 1);
    const shown = new Sweep(subject.scenario, { seedsArePartial: true });
    if (result === undefined) return shown.finish(true, { planned: countSeeds(ranges), fewerWillDo: false });
    const run = firstFailure(result);
    if (run === undefined) return result;
    shown.add(run);
    const where = subject.scenario === saved.scenario ? '' : ' of the original scenario';
    const message = `the saved seed ${saved.scenario.run.seeds[0]!.first} ${saved.verdict === 'pass' ? 'passes' : 'is undecided'} now, but seed ${run.seed}${where} fails`;
    shown.report(diagnosticOf({ kind: 'other-seeds-tried', message }));
    return shown.finish();
  }
}

/** Whether further seeds cannot change a result, because it has a failure or its own seeds did not all run. */
function isFinal(result: ScenarioResult): boolean {
  const { verdict, seeds } = result;
  if (verdict === 'fail' || seeds.run < seeds.planned) return true;
  return firstFailure(result) !== undefined || commandVerdict([result]).isUnreliable;
}

/** An undecided seed is not reported as a pass, so the result of its regression leaves it out. */
function withoutSeeds({ scenario }: ScenarioResult): ScenarioResult {
  const note = diagnosticOf({
    kind: 'other-seeds-tried',
    message: 'the saved seed could not be checked, and other seeds passed',
  });
  return { ...new Sweep(scenario, { seedsArePartial: true }).finish(), verdict: 'pass', diagnostics: [note] };
}

function firstFailure({ runs, scenario }: ScenarioResult): RunResult | undefined {
  return [...runs].find(
    (run) => run.verdict === 'fail' || violationsOf(run, scenario).some(({ expected }) => !expected),
  );
}

function repeatedIn(run: RunResult, scenario: Scenario, saved: Scenario): RunViolation | undefined {
  return violationsOf(run, scenario).find((each) => !each.expected && mayRepeat(each, saved));
}

function otherSeeds({ runs }: ScenarioResult, hasOriginal: boolean): number {
  const [run] = runs;
  if (!isCheap(run!)) return OTHER_SEEDS.costly;
  const affordable = hasOriginal ? 0 : Math.floor(MOST_WORK / workOf(run!));
  return Math.max(OTHER_SEEDS.cheap, Math.min(SEEDS_WITHOUT_ORIGINAL, affordable));
}

/** Generated faults can be so severe that some seeds have nothing to check. Such seeds are not counted as passes. */
function showsFix(result: ScenarioResult, planned: SubjectSeeds['seeds']['ranges']): boolean {
  const { seeds } = result;
  return seeds.run === countSeeds(planned) && firstFailure(result) === undefined && seeds.passed > 0;
}

async function sweep(sweeps: readonly SubjectSeeds[], plan: RerunPlan, maxFailures: number) {
  const fixed = { jobs: plan.pool.size, record: false, checkDeterminism: false, createStore: () => new MemoryStore() };
  return (await runScenarios(sweeps, { ...plan, ...fixed, maxFailures })).results;
}

export function attemptText({ summary, doubt }: Attempt): string {
  if (doubt !== null) return `${summary}; the bug may remain, because ${doubt}`;
  return `${summary}; faults more than ${STRETCH.factors.at(-1)} times as long were not tried`;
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
    inBothForms(() => defaultReport([result], { painter: plainPainter, columns: 80, quiet: true, failureOf })),
  );
}
