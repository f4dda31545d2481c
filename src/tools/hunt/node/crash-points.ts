import { kill } from '../../../core/faults/verbs/terminate.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import { diagnosticOf, type Fact } from '../../../core/runner/facts/facts.ts';
import type { RunFact } from '../../../core/runner/run-result.ts';
import type { Diagnostic } from '../../../core/runner/scenario-result.ts';
import { commandVerdict, findingName, scenarioVerdict } from '../../../core/verdicts/verdicts.ts';
import { atLeastOne } from '../../../operations/jobs/seeds/seeds.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { budgetMsOf } from '../../../operations/options.ts';
import { shardOf } from '../../../operations/sweeps/shard.ts';
import { Stop } from '../../../operations/workers/stop.ts';
import { plural } from '../../../report/terminal/text.ts';
import type { AttemptRun } from '../crash-points/attempt-job.ts';
import { limitsOfSurvey, omissionsOf, shortcutsOf } from '../crash-points/coverage.ts';
import { FailingPoints } from '../crash-points/failing-points.ts';
import { KnownStates } from '../crash-points/known-states.ts';
import type { PointRun } from '../crash-points/observed-run.ts';
import { type Attempt, CrashPlan } from '../crash-points/plan.ts';
import type { ReducedRun } from '../crash-points/reduce-job.ts';
import { verbsFor } from '../crash-points/scenarios.ts';
import type { Setup, Survey } from '../crash-points/survey-job.ts';
import type { HuntResult } from '../generate/result.ts';
import { HuntTally } from '../generate/tally.ts';
import {
  failureCountsOf,
  type HuntOutcome,
  type HuntPlan,
  savingPlanOf,
  timeUntil,
  withReplay,
} from './hunt-subject.ts';
import { huntJobs } from './jobs.ts';
import { type HuntOptions, maxFailuresOf } from './options.ts';
import { type PointFailure, pointFindingsOf, savePointRun } from './point-findings.ts';

/**
 * How many attempts are chosen before the results of earlier ones are known. This must not depend on the number of
 * workers, because results add attempts, and the order would then depend on it too.
 */
const LOOKAHEAD = { least: 8, most: 256, perFinishedRun: 0.25 } as const;

/** Numbers the searches of each pool, because its workers keep the tapes of one search. */
const searchCounts = new WeakMap<HuntPlan['pool'], number>();

/** Injects faults at each file operation of a scenario in turn, and saves the failures. */
export async function huntCrashPoints(subject: Subject, plan: HuntPlan, options: HuntOptions): Promise<HuntOutcome> {
  requireFiles(subject);
  warnOfUnusedFlags(options);
  const search = new PointSearch(subject, plan, options);
  await search.run();
  const { tally, failures, lost, undecided, coverage, stopped } = search;
  const { name } = subject.scenario;
  const saving = savingPlanOf(subject, plan, options);
  const { findings, areSaved } = await pointFindingsOf(failures, saving, (failed) =>
    options.onProgress?.({ phase: 'shrink', scenario: name, done: tally.seeds.run, failed, leftMs: null }),
  );
  const diagnostics = withReplay(search.diagnostics, undecided && (await savePointRun(undecided, saving)));
  const own = scenarioVerdict({
    seeds: { ...tally.seeds, planned: tally.seeds.run + lost },
    expectations: [],
    diagnostics,
  });
  const result: HuntResult = {
    name,
    target: plan.targets[0]!,
    ...commandVerdict([{ verdict: own, diagnostics }]),
    seeds: { ...tally.seeds, lost, earlier: 0 },
    generatedScenarios: tally.seeds.run + lost,
    crashPoints: coverage,
    evidence: tally.evidence,
    ...failureCountsOf(failures),
    findings,
    regressions: [],
    diagnostics,
    unreachedMarks: [],
  };
  return { result, stopped, isSaved: areSaved };
}

function requireFiles({ scenario }: Subject): void {
  const { protocol, options } = scenario;
  if (capabilitiesOf(protocol).files === 'never' || protocol.keepsRealTime?.(options))
    throw new UsageError(
      `--crash-points needs programs with simulated files, and ${protocol.name} has none.`,
      'Without the flag, hunt also crashes nodes at their disk writes.',
    );
  if (!verbsFor(scenario).includes(kill.verb))
    throw new UsageError(
      "--crash-points restarts the programs to check their files, but 'survives' lists neither kill nor crash.",
      "Add kill to 'protocol.survives', or crash to include power failures.",
    );
}

function warnOfUnusedFlags(options: HuntOptions): void {
  const { name = '1', onWarning } = options;
  if (name !== '1')
    onWarning?.('warning: --name has no effect with --crash-points. To vary the search, use --set run.seed=2');
}

/** A store may exit after most disk errors, so the report gives only the cause of each exit, without its log. */
function inOneLine(fact: RunFact): RunFact {
  return fact.kind === 'excused-exit'
    ? { ...fact, message: `an exit after a disk error was excused: ${fact.property}` }
    : fact;
}

function errorSiteOf({ name, point }: Attempt): string {
  return `${name} ${point.file}`;
}

class PointSearch {
  readonly tally: HuntTally;
  readonly failures: PointFailure[] = [];
  /** The first run that was inconclusive. */
  undecided: PointRun | null = null;
  /** The number of runs whose worker died or hung. */
  lost = 0;
  coverage: NonNullable<HuntResult['crashPoints']> = {};
  stopped: HuntOutcome['stopped'] = null;
  /** The number of attempts that have ended, including those that needed no run. */
  private done = 0;
  /** Whether the program exited after the latest disk error of each type on each file. */
  private readonly exits = new Map<string, boolean>();
  private readonly id: number;
  private readonly failingPoints = new FailingPoints();
  private readonly facts: Fact[] = [];
  private readonly subject: Subject;
  private readonly plan: HuntPlan;
  private readonly options: HuntOptions;
  private readonly mostRuns: number;
  private readonly mostFailures: number;
  private readonly stop: Stop;
  /** Has no time budget, because only its window can show that a failure is known. */
  private readonly reductions: Stop;
  private readonly untilMs: number;

  constructor(subject: Subject, plan: HuntPlan, options: HuntOptions) {
    const { seeds, shard, timeBudget, signal } = options;
    const { scenario, document } = subject;
    const budgetMs = budgetMsOf(timeBudget);
    const allRuns = seeds === undefined ? Number.POSITIVE_INFINITY : atLeastOne(String(seeds), '--seeds');
    // The tally reports the expectations that a hunt does not apply, and this search applies those after `settle`.
    const eventually = scenario.expect.eventually.filter(({ after }) => after.kind !== 'settle');
    this.tally = new HuntTally({ ...scenario, nemesis: null, expect: { ...scenario.expect, eventually } }, document);
    this.tally.unapplied.unshift('eventually');
    this.tally.whichRuns = (count) => plural(count.seeds, 'run');
    this.id = (searchCounts.get(plan.pool) ?? 0) + 1;
    searchCounts.set(plan.pool, this.id);
    this.subject = subject;
    this.plan = plan;
    this.options = options;
    this.mostRuns = Math.ceil(allRuns / (shardOf(shard)?.of ?? 1));
    this.mostFailures = maxFailuresOf(options);
    this.untilMs = performance.now() + (budgetMs ?? Number.POSITIVE_INFINITY);
    this.stop = new Stop(signal, budgetMs);
    this.reductions = new Stop(signal);
  }

  get diagnostics(): readonly Diagnostic[] {
    return [...this.tally.diagnostics, ...this.facts.map((fact) => diagnosticOf(fact))];
  }

  async run(): Promise<void> {
    const { subject, stop } = this;
    const { pool, strict } = this.plan;
    try {
      const end = await pool.run(huntJobs.surveyPoints, subject, { strict }, { signal: stop.signal });
      if (end.kind === 'lost') this.noteLost('without added faults', end.reason);
      if (end.kind === 'done') await this.search(end.result);
      this.stopped = stop.reason;
      if (end.kind === 'stopped' || stop.reason === 'interrupt')
        this.facts.push({ kind: 'seeds-not-run', message: 'the search was stopped', remedy: 'Let it run for longer' });
    } finally {
      // This also cancels the attempts that are still queued.
      for (const each of [stop, this.reductions]) {
        each.expire();
        each[Symbol.dispose]();
      }
    }
  }

  private async search(survey: Survey): Promise<void> {
    const { scenario } = this.subject;
    this.count(await this.reduced(survey, null, survey.setup));
    this.facts.push(...limitsOfSurvey(survey, scenario));
    // The search may still find a program that fails, so it goes ahead.
    for (const { severity, message } of survey.setup === null ? [] : this.diagnostics)
      if (severity === 'inconclusive') this.options.onWarning?.(`warning: ${message}`);
    const points = new CrashPlan(survey, survey.creation, {
      isExhaustive: this.options.isExhaustive === true,
      verbs: verbsFor(scenario),
      shard: shardOf(this.options.shard),
      roleOf: (node) => scenario.nodes.find(({ name }) => name === node)?.role ?? null,
    });
    if (survey.setup !== null) await this.attemptAll(points, survey.setup);
    this.coverage = points.coverage;
    const isCutShort = survey.setup !== null && this.done < points.size;
    if (isCutShort && this.failures.length === 0) this.facts.push(...omissionsOf(this.coverage));
    if (!isCutShort && this.done > 0) this.facts.push(...shortcutsOf(points.dropped));
    this.facts.push(...this.failingPoints.facts);
  }

  /** Counts the results in the order of the plan, whichever worker finishes first. */
  private async attemptAll(points: CrashPlan, measured: Setup): Promise<void> {
    const { isExhaustive = false } = this.options;
    let setup = isExhaustive
      ? { ...measured, playsTapes: false, pace: { ...measured.pace, settleUs: null } }
      : measured;
    let states = this.knownStatesFor(setup);
    const queue: { readonly attempt: Attempt; ending: ReturnType<PointSearch['start']> | null }[] = [];
    const covered: Attempt[] = [];
    // The first run with a disk error may show that the restart directly after that error needs no run.
    const isReady = ({ lastRestart, point }: Attempt) =>
      lastRestart !== 'at-once' ||
      !queue.some(({ attempt }) => attempt.point === point && attempt.effect === 'disk-error');
    while (!this.isAtLimit) {
      this.showProgress(points.size);
      while (queue.length < Math.min(LOOKAHEAD.most, LOOKAHEAD.least + this.done * LOOKAHEAD.perFinishedRun)) {
        const attempt = points.take(isReady);
        if (attempt === null) break;
        const isCovered = !isExhaustive && (await states.covers(attempt, () => points.remaining));
        queue.push({ attempt, ending: isCovered ? null : this.start(attempt, setup) });
      }
      if (queue.length === 0) return;
      const { attempt, ending } = queue.shift()!;
      const end = await ending;
      if (end?.kind === 'stopped') return;
      this.done += 1;
      if (end === null) {
        points.complete(attempt, null);
        covered.push(attempt);
      } else if (end.kind === 'lost') this.noteLost(`with the faults ${JSON.stringify(attempt.faults)}`, end.reason);
      else this.finish(attempt, end.result, points);
      if (end?.kind !== 'done') continue;
      if (this.stop.reason !== null && this.failures.length > 0) return;
      if (end.result.exitKey !== null) states.noteExit(attempt.point, end.result.exitKey);
      if (end.result.readsScratch && Object.keys(setup.scratch).length > 0) {
        // The states that seemed equal may differ after all.
        setup = { ...setup, scratch: {} };
        states = this.knownStatesFor(setup);
        this.done -= covered.length;
        points.reopen(covered);
        for (const each of queue) each.ending ??= this.start(each.attempt, setup);
      }
    }
  }

  private knownStatesFor({ scratch }: Setup): KnownStates {
    return new KnownStates(async (input) => {
      const end = await this.plan.pool.run(
        huntJobs.crashStates,
        this.subject,
        { ...input, scratch, search: this.id },
        { signal: this.stop.signal },
      );
      return end.kind === 'done' ? end.result : [];
    });
  }

  /** The default limit on failures counts causes, so that one frequent failure does not end the search. */
  private get isAtLimit(): boolean {
    const { failures, lost, options } = this;
    const found = options.maxFailures === undefined ? new Set(failures.map(findingName)).size : this.tally.seeds.failed;
    return this.tally.seeds.run + lost >= this.mostRuns || found + lost >= this.mostFailures;
  }

  private start(attempt: Attempt, setup: Setup) {
    const { pool, strict } = this.plan;
    const input = {
      ...setup,
      search: this.id,
      attempt,
      strict,
      expectsExit: this.exits.get(errorSiteOf(attempt)) ?? false,
    };
    const ending = pool
      .run(huntJobs.attemptPoint, this.subject, input, { signal: this.stop.signal })
      .then(async (end) =>
        end.kind === 'done' ? { ...end, result: await this.reduced(end.result, attempt, setup) } : end,
      );
    // A rejection is thrown when the attempt's turn comes.
    ending.catch(() => {});
    return ending;
  }

  private async reduced<Run extends PointRun>(
    run: Run,
    attempt: Attempt | null,
    setup: Setup | null,
  ): Promise<Run & ReducedRun> {
    const { document, result } = run;
    // An exhaustive search repeats each failure many times, and serves only to compare symptoms.
    if (result.verdict !== 'fail' || this.options.isExhaustive) return run;
    const { pool, strict } = this.plan;
    const input = { document, result, attempt, randomNames: setup?.randomNames ?? [], strict };
    const end = await pool.run(huntJobs.reducePoint, this.subject, input, {
      signal: this.reductions.signal,
      isUrgent: true,
    });
    return end.kind === 'done' ? { ...run, ...end.result } : run;
  }

  private finish(attempt: Attempt, run: AttemptRun & ReducedRun, points: CrashPlan): void {
    const { verdict } = run.result;
    this.count(run);
    this.failingPoints.add(attempt, run.result);
    if (attempt.effect === 'disk-error' && attempt.lastRestart === 'soon')
      this.exits.set(errorSiteOf(attempt), run.hasExited);
    if (run.isReached && verdict !== 'inconclusive') points.complete(attempt, run.recovery);
    else if (verdict !== 'fail') this.noteUnchecked(attempt, run);
    if (verdict === 'fail' && !this.options.isExhaustive) points.dropRepeatsOf(attempt);
  }

  private count({ document, result, simplest }: ReducedRun): void {
    const { tally, failures } = this;
    const counted = tally.failures.length;
    tally.add({ ...result, facts: (result.facts ?? []).map(inOneLine) });
    // The reduced run shows only the first failure.
    for (const failure of tally.failures.slice(counted))
      failures.push({ ...failure, document, result, ...(failure.run && { simplest }) });
    if (result.verdict === 'inconclusive') this.undecided ??= { document, result };
  }

  /** The tally allows a few runs without enough operations, but here each of them leaves a point unchecked. */
  private noteUnchecked({ faults }: Attempt, { result }: PointRun): void {
    if (this.facts.some(({ kind }) => kind === 'points-not-tried')) return;
    const remedy = result.inconclusive[0]?.why ?? 'The last fault did not fire. Try run --check-determinism';
    const message = `the first run that checked nothing had the faults ${JSON.stringify(faults)}`;
    this.facts.push({ kind: 'points-not-tried', message, remedy });
  }

  private noteLost(which: string, reason: string): void {
    this.lost += 1;
    const message = `the run ${which} was lost: ${reason}`;
    this.facts.push({ kind: 'seeds-not-run', code: 'lost-seeds', message, remedy: 'Repeat it with splitbrain run' });
  }

  private showProgress(planned: number): void {
    const { done } = this;
    const { failed } = this.tally.seeds;
    const scenario = this.subject.scenario.name;
    this.options.onProgress?.({ phase: 'search', scenario, done, planned, failed, leftMs: timeUntil(this.untilMs) });
  }
}
