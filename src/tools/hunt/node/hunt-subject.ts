import { inBothForms, invocation } from '../../../core/base/text/commands.ts';
import { plural, withCommas } from '../../../core/base/text/quantities.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { knownEntryOf } from '../../../core/runner/checks/findings.ts';
import { RuleSet } from '../../../core/runner/diagnostics/rule-set.ts';
import { presetCaveats } from '../../../core/runner/diagnostics/setup/preset-caveats.ts';
import { diagnosticOf } from '../../../core/runner/facts/facts.ts';
import type { Diagnostic } from '../../../core/runner/scenario-result.ts';
import { isCostly } from '../../../core/runner/work.ts';
import { commandVerdict, findingName, scenarioVerdict } from '../../../core/verdicts/verdicts.ts';
import { OutputError } from '../../../io/write-all.ts';
import { lostSeedsDiagnostic } from '../../../operations/jobs/seeds/collector.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { Corpus } from '../../../operations/store/corpus/corpus.ts';
import type { RerunPlan } from '../../../operations/store/corpus/rerun-plan.ts';
import { outputDirOf } from '../../../operations/store/formats/artifact.ts';
import { runScenarios } from '../../../operations/sweeps/run-scenarios.ts';
import { MAX_BATCH, type SeedSource } from '../../../operations/sweeps/seed-source.ts';
import { type WorkerPool, withPool } from '../../../operations/workers/pool.ts';
import { Stop, type StopReason } from '../../../operations/workers/stop.ts';
import { quoted } from '../../../report/reproduce.ts';
import { BaseScenario } from '../generate/base-scenario.ts';
import { ExercisedChecks } from '../generate/checks/exercised.ts';
import { generatorOf } from '../generate/hunt-job.ts';
import { DEFAULT_PROFILE } from '../generate/profile.ts';
import { hasCostlySeeds } from '../generate/programs/cost.ts';
import { uncheckedWarning } from '../generate/programs/coverage.ts';
import { type HuntResult, SEEDS_PER_SCENARIO, seedsPerScenario } from '../generate/result.ts';
import type { GeneratorSettings } from '../generate/scenario-generator.ts';
import { ENDLESS } from '../generate/shards.ts';
import { type Failure, HuntTally } from '../generate/tally.ts';
import { calibrationFacts, timeoutOf } from './calibration.ts';
import { EarlyFindings } from './early-findings.ts';
import { type FindingsPlan, findingsOf, type SavingPlan, saveArtifact, worthShrinking } from './findings.ts';
import { readPosition, START, savePosition } from './hunt-state.ts';
import { huntJobs } from './jobs.ts';
import { omittedFaultFacts } from './omitted-faults.ts';
import { generatorFlagsOf, type HuntLimits, type HuntOptions, positionKeyOf } from './options.ts';
import { SeedBudget } from './seed-budget.ts';
import { droppedExpectations } from './shared-expectations.ts';
import { stopFindingsOf, stopsField } from './stops.ts';

/**
 * The fraction of the time budget that is reserved for shrinking once a seed has failed, and the minimum reserved time.
 */
const SHRINKING = { fraction: 0.3, leastMs: 3000 } as const;

/** What the hunts of one command share. */
export interface HuntPlan extends RerunPlan {
  readonly corpus: Corpus | null;
  /** The directory of `--keep`, which receives the findings if there is no corpus. The caller reruns its files. */
  readonly keep?: Corpus | null;
  /** The arguments of the command. */
  readonly targets: readonly string[];
  /** In the hunt of a configuration, the scenarios that share it. */
  readonly sources?: readonly Subject[];
}

/** The result of a hunt, and how it ended. */
export interface HuntOutcome {
  readonly result: HuntResult;
  readonly stopped: StopReason | null;
  readonly isSaved: boolean;
  /** The number of seeds that the hunt was to run, if the probe could change it. */
  readonly planned?: number;
}

/** Runs generated scenarios in which the subject's fields stay fixed, and shrinks and saves the failures. */
export async function huntSubject(
  subject: Subject,
  target: string,
  limits: HuntLimits,
  plan: HuntPlan,
  options: HuntOptions,
): Promise<HuntOutcome> {
  const { resume = true, signal } = options;
  const { corpus } = plan;
  const key = positionKeyOf(subject.derivedFrom ?? subject.scenario.name, options);
  const resumed = resume ? corpus : null;
  const before = resumed === null ? START : readPosition(resumed, key);
  const { tally, checks, lost, early, reported, stopped, endMs, settings, planned, first } = await search(
    subject,
    before.next,
    limits,
    plan,
    options,
  );
  const failures = [...tally.failures, ...lost];
  // If runs are costly, the time suffices only for one failure of each kind.
  const chosen = worthShrinking(failures).filter((failure, index, all) => {
    const isFirst = all.findIndex((other) => findingName(other) === findingName(failure)) === index;
    return isFirst || failure.run === null || !isCostly(failure.run);
  });
  const soonMs = performance.now() + SHRINKING.leastMs;
  const untilMs = signal?.aborted ? soonMs : Math.max(soonMs, endMs);
  const { seeds } = tally;
  const progress = { scenario: subject.scenario.name, done: seeds.run, failed: chosen.length + tally.stops.size };
  if (progress.failed > 0) options.onProgress?.({ phase: 'shrink', ...progress, leftMs: timeUntil(untilMs) });
  const saving: FindingsPlan = { ...savingPlanOf(subject, plan, options), settings, untilMs };
  const { findings, areSaved } = await findingsOf(chosen, saving);
  if (areSaved) early.discard();
  const stops = await stopFindingsOf(tally.stops.values(), saving);
  const undecided = tally.firstUndecided && (await saveArtifact(tally.firstUndecided, saving));
  const tried = seeds.run + lost.length;
  const marks = [...before.marks, ...tally.marks];
  const position = { next: before.next + tried - (tried % SEEDS_PER_SCENARIO), marks };
  // The next hunt must meet a finding again if the corpus lacks it.
  const isSaved = areSaved && (resumed === null || (await attempt(savePosition(resumed, key, position), options)));
  // A failure ends the search early, and shows that the faults had an effect.
  const omitted = omittedFaultFacts(BaseScenario.of(subject), tally.droppedKinds);
  const gaps = seeds.failed > 0 ? [] : [...calibrationFacts(subject, settings.profile), ...checks.facts, ...omitted];
  const ofPreset = new RuleSet([presetCaveats], subject.scenario).finish({
    scenario: subject.scenario,
    scope: 'whole',
    evidence: { marks: new Set(marks) },
  });
  // A hunt of several scenarios reports this itself, and a failure is reason enough to end early.
  const isCutShort = stopped === 'budget' && options.seeds !== undefined && !plan.sources && failures.length === 0;
  const message = `the time budget ran out, so ${withCommas(planned - tried)} of ${plural(planned, 'seed')} did not run`;
  if (isCutShort && tried < planned)
    gaps.push({ kind: 'budget-spent', message, remedy: 'Raise or omit --time-budget' });
  if (stopped === 'interrupt' && !plan.sources && tried < planned)
    gaps.push({ kind: 'seeds-not-run', ...interruptionAfter(seeds.run) });
  const dropped = droppedExpectations(plan.sources ?? [], tally.marks);
  const remarks = [
    ...gaps.map((fact) => diagnosticOf(fact)),
    ...ofPreset,
    ...dropped.map((fact) => diagnosticOf(fact)),
  ];
  const diagnostics = withReplay([...reported, ...tally.diagnostics, ...remarks], undecided);
  const own = scenarioVerdict({ seeds: { ...seeds, planned: tried }, expectations: [], diagnostics });
  const { verdict, isUnreliable } = commandVerdict([{ verdict: own, diagnostics }]);
  const result: HuntResult = {
    name: subject.scenario.name,
    target,
    verdict,
    isUnreliable,
    seeds: { ...seeds, lost: lost.length, earlier: before.next - 1 },
    generatedScenarios: generatorOf(subject, settings).countOf(first, tried),
    evidence: { ...tally.evidence, checks: checks.counts, ...timeoutOf(settings.profile) },
    ...failureCountsOf(failures),
    findings,
    ...stopsField(stops),
    regressions: [],
    diagnostics: subject.isDerived ? diagnostics.map((each) => ({ ...each, line: null })) : diagnostics,
    unreachedMarks: Object.keys(subject.scenario.protocol.marks).filter((mark) => tried > 0 && !marks.includes(mark)),
  };
  return { result, stopped, isSaved, planned };
}

export function interruptionAfter(seeds: number): { readonly message: string; readonly remedy: string } {
  return { message: `the hunt was interrupted after ${plural(seeds, 'seed')}`, remedy: 'Let it finish' };
}

/** Runs generated scenarios until a limit is reached. */
async function search(subject: Subject, next: number, limits: HuntLimits, plan: HuntPlan, options: HuntOptions) {
  const { pool, strict } = plan;
  const { name = '1', signal, onProgress, onWarning } = options;
  const { maxFailures, budgetMs } = limits;
  const tally = new HuntTally(subject.scenario, subject.document);
  const checks = new ExercisedChecks(subject.scenario);
  const early = new EarlyFindings();
  const untilMs = performance.now() + budgetMs;
  const reserveMs = Math.max(budgetMs * SHRINKING.fraction, Math.min(budgetMs / 2, SHRINKING.leastMs));
  const isTimed = Number.isFinite(budgetMs);
  using stop = new Stop(signal, isTimed ? budgetMs : null);
  using searching = new Stop(undefined, isTimed ? budgetMs - reserveMs : null);
  const hasOwnLimit = options.bail || options.maxFailures !== undefined;
  const skipsRepeats = () => !hasOwnLimit && hasCostlySeeds(subject.scenario.protocol, tally.profile);
  let budget: SeedBudget | null = null;
  const hasEnoughFailures = () => (skipsRepeats() ? tally.distinctFailures : tally.failures.length) >= maxFailures;
  const isFull = () => hasEnoughFailures() || budget?.isSpent === true;
  const stopIfDue = () => {
    if (isFull() || (tally.failures.length > 0 && searching.reason !== null)) stop.expire();
  };
  void searching.when.then(stopIfDue);
  // If the protocol crashes or hangs during the probe, continue with the default profile. The seeds will then fail in
  // the same way and report the cause.
  const probed = await probe(subject, pool, stop.signal);
  const settings: GeneratorSettings = {
    name,
    profile: probed.kind === 'done' ? probed.result : DEFAULT_PROFILE,
  };
  tally.profile = settings.profile;
  const warning = uncheckedWarning(subject.scenario, settings.profile);
  if (warning !== null) onWarning?.(warning);
  const areCostly = hasCostlySeeds(subject.scenario.protocol, settings.profile);
  const { offset, count: planned } = (areCostly && limits.ifCostly?.()) || limits;
  const first = offset + next;
  if (limits.work !== undefined && !areCostly) budget = new SeedBudget(planned, limits.work);
  const count = budget === null ? planned : ENDLESS;
  const sweep = { subject, seeds: { ranges: [{ first, last: first + count - 1 }], partial: true } };
  const outcome = await runScenarios([sweep], {
    stop,
    pool,
    strict,
    maxFailures: skipsRepeats() ? Number.POSITIVE_INFINITY : maxFailures,
    jobs: pool.size,
    source: generatedSeeds(subject, settings),
    record: false,
    checkDeterminism: false,
    skipsTotals: true,
    onRun: ({ name: scenario }, run) => {
      // Ignore runs that were in flight when the limit was reached. Counting those runs would make the result depend
      // on the number of workers.
      if (isFull()) return;
      tally.add(run);
      checks.add(run);
      budget?.charge(run);
      const failure = tally.failures.find(({ seed }) => seed === run.seed);
      if (failure !== undefined) early.save(failure, { ...savingPlanOf(subject, plan, options), settings });
      onProgress?.({
        phase: 'search',
        scenario,
        done: tally.seeds.run,
        failed: tally.seeds.failed,
        ...(failure && { found: { seed: run.seed, property: failure.property } }),
        leftMs: timeUntil(untilMs),
      });
      stopIfDue();
    },
  });
  // If the hunt was stopped while the probe hung, report the hang here, because no seed has run.
  const lostInProbe =
    probed.kind === 'lost' && stop.reason !== null && tally.seeds.run + outcome.lost.length === 0
      ? [{ scenario: subject.scenario, seeds: [first], reason: `${probed.reason} (in the probe before this seed)` }]
      : [];
  const lost = [...outcome.lost, ...lostInProbe].flatMap(({ seeds: each, reason }) =>
    each.map((seed): Failure => ({ property: 'lost-seed', message: reason, seed, run: null })),
  );
  // The other diagnostics are about a sweep of the fixed scenario, which has not run.
  const reported = [...(outcome.results[0]?.diagnostics ?? []), ...lostInProbe.map(lostSeedsDiagnostic)].filter(
    ({ code }) => code === 'lost-seeds' || code === 'nondeterminism',
  );
  if (outcome.divergence !== null) onWarning?.(outcome.divergence);
  const stopped = isFull() ? null : stop.reason;
  return { tally, checks, lost, early, reported, settings, planned, first, endMs: untilMs, stopped };
}

/** Runs each seed in its generated scenario. */
function generatedSeeds({ scenario }: Subject, settings: GeneratorSettings): SeedSource {
  // The seeds of a scenario stay in one batch, because the outcome of one seed may cause the others to be skipped.
  const unit = seedsPerScenario(scenario.protocol, settings);
  return {
    // The first batches are small, because a batch reports its failures only when it ends. A seed that has a scenario
    // of its own is slow, so it also gets its own batch.
    batches: { unit, first: unit, largest: unit === 1 ? 1 : MAX_BATCH },
    submit: (pool, subject, input, options) => pool.run(huntJobs.hunt, subject, { ...input, settings }, options),
  };
}

/** The probe checks no property, so the code that it executes must not count as covered. */
function probe(subject: Subject, pool: WorkerPool, signal: AbortSignal) {
  return withPool(pool.measuresCoverage ? undefined : pool, { size: 1 }, (each) =>
    each.run(huntJobs.probe, subject, null, { signal }),
  );
}

export function savingPlanOf(subject: Subject, plan: HuntPlan, options: HuntOptions): SavingPlan {
  const { name = '1', signal, onWarning } = options;
  const outputDir = options.writeArtifacts ? outputDirOf(options) : null;
  return {
    ...plan,
    subject,
    command: [
      'splitbrain hunt',
      ...plan.targets.map(quoted),
      ...(name === '1' ? [] : ['--name', quoted(name)]),
      ...generatorFlagsOf(options),
    ].join(' '),
    corpus: plan.corpus ?? plan.keep ?? (outputDir === null ? null : new Corpus(outputDir, null)),
    outputDir,
    signal: signal?.aborted ? undefined : signal,
    onWarning,
  };
}

/** Adds the command that shows the first undecided run, if its artifact was saved. */
export function withReplay(diagnostics: readonly Diagnostic[], artifact: string | null): readonly Diagnostic[] {
  return diagnostics.map((each) =>
    each.code === 'undecided' && artifact !== null
      ? {
          ...each,
          message: inBothForms(
            () =>
              `${each.message.replace(/\.$/, '')}. To see that seed: ${invocation.program} replay ${quoted(artifact)}`,
          ),
        }
      : each,
  );
}

export function failureCountsOf(failures: readonly Failure[]): Pick<HuntResult, 'failures' | 'causes' | 'windows'> {
  const causes = failures.flatMap(({ cause }) => cause ?? []);
  const windows = failures.filter(({ window }) => window !== undefined).map(knownEntryOf);
  return {
    failures: counted(failures.map(({ property }) => property)),
    ...(causes.length > 0 && { causes: counted(causes) }),
    ...(windows.length > 0 && { windows: counted(windows) }),
  };
}

function counted(names: readonly string[]): Readonly<Record<string, number>> {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return Object.fromEntries(counts);
}

export function timeUntil(momentMs: number): number | null {
  return Number.isFinite(momentMs) ? Math.max(0, momentMs - performance.now()) : null;
}

/** The findings are reported even if the corpus cannot be updated. */
async function attempt(saving: Promise<void>, { onWarning }: HuntOptions): Promise<boolean> {
  try {
    await saving;
    return true;
  } catch (error) {
    if (!(error instanceof OutputError || error instanceof UsageError)) throw error;
    onWarning?.(error.text);
    return false;
  }
}
