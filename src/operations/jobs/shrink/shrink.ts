import { asDuration } from '../../../core/base/text/written-durations.ts';
import { findLiveness } from '../../../core/checkers/liveness/registry.ts';
import { isOptional } from '../../../core/runner/checks/examined.ts';
import { runSeedInterruptibly } from '../../../core/runner/run.ts';
import type { RunResult, TraceRow } from '../../../core/runner/scenario-result.ts';
import { type Interruptible, withoutPause } from '../../../core/runner/turns.ts';
import { isCheap, isCostly, workOf } from '../../../core/runner/work.ts';
import { type Document, loadScenarios } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { afterText, hasDefaultLimit } from '../../../core/scenario/sections/eventually.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import type { Failing, Shrunk, StopName } from '../../../report/results/shrinking.ts';
import { withPlainStates } from '../record.ts';
import { WorkBudget } from './budget.ts';
import { type Dependence, dependenceOf, UNKNOWN } from './decisive.ts';
import { earlierFaults } from './earlier-faults.ts';
import { removeChunks, removeFaults } from './fewer-faults.ts';
import { forbiddenMarkOf, violationsOf } from './forbidden-marks.ts';
import { alsoChecking, isListedSafety, violatedLater } from './further-violations.ts';
import { lastFaults } from './last-faults.ts';
import {
  earlierEnd,
  ending,
  fewerKindsOfFault,
  fewerNemesisEntries,
  knownReductions,
  largePasses,
  type Pass,
  passes,
  simplerSetting,
  undisturbed,
  withoutTriggers,
} from './passes.ts';
import { pinned } from './pin.ts';
import { stopsAsViolations, warnedStopOf } from './stops.ts';
import { Trial, type TrialPlan } from './trial.ts';

/**
 * The linearizability checker's budget for a candidate: a tenth of the usual budget. A candidate that needs more would
 * take as long as hundreds of others.
 */
const SEARCH_BUDGET = 2_000_000;

export interface ShrinkPlan extends Omit<TrialPlan, 'wanted' | 'budget' | 'isMeasured'> {
  /** The scenario, both as plain data and in its loaded form. */
  readonly document: Document;
  readonly scenario: Scenario;
  readonly seed: number;
  /** Limits the search to a `WorkBudget`. Only the scenario is then needed, so the result has no metrics. */
  readonly isBudgeted?: boolean | undefined;
  /** Removes only the other checks and seeds. The result forbids a mark only in its own scenario. */
  readonly keepsScenario?: boolean | undefined;
  /** With a budget, the result also checks those of these safety properties that it violates after its own. */
  readonly otherProperties?: readonly string[] | undefined;
}

/** How many other seeds are tried if a candidate passes with the current seed. */
const OTHER_SEEDS = 8;
/**
 * How many other seeds are tried when the faults are converted to a fixed schedule. This step gets more seeds, because
 * single faults can be removed only from a fixed schedule.
 */
const PINNING_SEEDS = 40;
/** How many shorter lengths are tried for a period without faults. */
const OTHER_TIMINGS = 40;
/** With fewer runs than this, the final passes retry each reduction less often, but at least `FEWEST_RETRIES` times. */
const AMPLE_RUNS = 1000;
const FEWEST_RETRIES = 3;
/** A short run may fail in only a few seeds of a hundred, so a simpler setting gets this many, as far as the work allows. */
const SIMPLER_SETTING = { seeds: 200, work: 100_000 } as const;

/** The fraction of the remaining budget that each stage may spend. Polishing a readable scenario gains little. */
const STAGES = { pinning: 0.5, sameSeed: 0.8, otherFailure: 0.35, otherSeeds: 0.6, polishing: 0.2 } as const;
/** If more faults than this remain, a budgeted search looks for another seed that fails after fewer faults. */
const READABLE_FAULTS = 5;
/** How many seeds it tries for each version of the original scenario. */
const OTHER_FAILURE_SEEDS = 100;
/** The lengths of the shorter versions, as fractions of the time until the original failure. */
const EARLY_FRACTIONS = [0.15, 0.4];
/** A reduction that removes no fault counts as a gain if it saves this fraction of a run's work. */
const LEAST_SAVING = 0.1;

/**
 * Shrinks a failing run, and accepts a reduction only if the same property is still violated. The best result so far is
 * available at any time.
 */
export class ShrinkSearch {
  /** The result of the original seed, once it is known to have nothing to shrink. */
  unshrinkable: RunResult | null = null;
  private readonly plan: ShrinkPlan;
  private trial: Trial | null = null;
  private before: Failing | null = null;
  private after: Failing | null = null;
  private stop: StopName | undefined;
  private narrowed: Document | undefined;
  private budget: WorkBudget | null = null;
  /** Repeats each accepted candidate with metrics. Null if the candidates have them already, or need none. */
  private measuring: Trial | null = null;
  private dependence: Dependence = UNKNOWN;
  private alsoViolates: readonly string[] = [];
  private end: Shrunk['end'] = 'interrupted';

  constructor(plan: ShrinkPlan) {
    this.plan = plan;
  }

  /** The smallest failing scenario so far; null if the seed does not fail or has not finished yet. */
  get found(): Shrunk | null {
    const { trial, before, after, narrowed, dependence, end, stop, alsoViolates } = this;
    if (trial === null || before === null || after === null) return null;
    return {
      before,
      after,
      narrowed,
      runs: trial.runs,
      end,
      ...dependence,
      ...(stop && { stop }),
      ...(this.plan.keepsScenario && { keepsScenario: true }),
      ...(alsoViolates.length > 0 && { alsoViolates }),
    };
  }

  /** Searches until it finds no smaller scenario, or the budget is exhausted. */
  run(): void {
    withoutPause(this.steps());
  }

  /** Performs the same search as `run`, but yields control after each slice of work. */
  *steps(): Interruptible<void> {
    yield* this.search();
    if (this.budget === null || this.plan.keepsScenario) return;
    // The last gain may have used up the budget.
    this.budget.release();
    yield* this.repeat(knownReductions, 0);
    yield* this.checkOtherProperties();
  }

  /** One bug may violate several properties, and one scenario can then stand for all of them. */
  private *checkOtherProperties(): Interruptible<void> {
    const shrunk = this.after!;
    const others = (this.plan.otherProperties ?? []).filter((property) => property !== shrunk.violation.property);
    if (others.length === 0 || !isListedSafety(shrunk.violation)) return;
    const checked = yield* this.trial!.attempt(alsoChecking(shrunk, others), [shrunk.seed]);
    const violated = checked === null ? [] : violatedLater(checked, others);
    if (violated.length > 0 && (yield* this.attempt(alsoChecking(shrunk, violated), 0))) this.alsoViolates = violated;
  }

  private *search(): Interruptible<void> {
    const { scenario, seed, strict, document } = this.plan;
    const quick = yield* runSeedInterruptibly(scenario, seed, { strict, record: true, searchBudget: SEARCH_BUDGET });
    // Candidates are checked with the small `SEARCH_BUDGET`, unless the original run is inconclusive with that budget.
    const isQuick = quick.result.inconclusive.length === 0;
    if (!isQuick) yield 'events';
    const original = isQuick ? quick : yield* runSeedInterruptibly(scenario, seed, { strict, record: true });
    const violated = violationsOf(original.result, scenario).find(({ expected }) => !expected);
    const stop = this.plan.stop ?? (violated === undefined ? warnedStopOf(original.result) : undefined);
    const violation = stop === undefined ? violated : stopsAsViolations(original.result, scenario, stop)[0];
    this.stop = stop;
    if (violation === undefined) {
      this.unshrinkable = withPlainStates(original).result;
      return;
    }
    const budget = this.plan.isBudgeted ? new WorkBudget(original.result) : null;
    const searchBudget = isQuick ? SEARCH_BUDGET : undefined;
    const trialPlan = { ...this.plan, wanted: violation, stop, searchBudget, budget };
    // Repeating a long run would cost more than its metrics do.
    const isMeasured = budget === null && !isCheap(original.result);
    const trial = new Trial({ ...trialPlan, isMeasured, refusesRunaways: true });
    if (budget === null && !isMeasured)
      this.measuring = new Trial({ ...trialPlan, isMeasured: true, maxRuns: Number.POSITIVE_INFINITY });
    this.budget = budget;
    this.trial = trial;
    // This scenario is the result if nothing smaller is found in time, so it must specify its seed.
    this.before = { document: withSeed(document, seed), seed, result: original.result, violation };
    this.after = this.before;
    const explicit = withExplicitFields(this.before, this.plan);
    // The severity of a stop depends on all that the scenario declares.
    const narrowed = stop === undefined ? explicit : { ...explicit, expect: document.expect };
    this.narrowed = (yield* this.attempt(narrowed, 0))?.document;
    if (this.plan.keepsScenario) {
      this.end = 'minimal';
      return;
    }
    const trace = original.record?.trace ?? [];
    if (isCostly(original.result)) return yield* this.shrinkCostly(original.result, trace);
    const scripted = yield* this.attempt(pinned(this.after.document, original.result, trace, scenario), 0);
    if (budget !== null) return yield* this.shrinkWithin(budget, scripted !== null);
    yield* this.repeat(earlierEnd, 0);
    if (scripted === null) yield* this.pinAgain();
    else this.dependence = yield* dependenceOf(scripted, trial, { scenario, result: original.result, trace });
    yield* this.shrinkToTheEnd();
  }

  private *shrinkToTheEnd(): Interruptible<void> {
    yield* this.repeat(knownReductions, 0);
    yield* removeFaults(this.after!, (candidate, otherSeeds) => this.attempt(candidate, otherSeeds));
    yield* this.finalPasses();
  }

  /** Tries each kind of reduction with the current seed before it spends the budget on other seeds. */
  private *shrinkWithin(budget: WorkBudget, isPinned: boolean): Interruptible<void> {
    yield* this.shrinkSameSeed(budget, isPinned);
    if (!this.isReadable) yield* this.shrinkOtherFailure(budget, this.earlyEnds());
    yield* this.shrinkWithOtherSeeds(budget);
    if (!this.isReadable) {
      budget.renew();
      yield* this.shrinkOtherFailure(budget, lastFaults({ ...this.before!, document: this.original }));
      yield* this.shrinkWithOtherSeeds(budget);
    }
    if (this.end !== 'minimal') yield* this.finish(budget);
  }

  private *shrinkWithOtherSeeds(budget: WorkBudget): Interruptible<void> {
    yield* this.repeat(earlierEnd, 0);
    budget.startStage(STAGES.otherSeeds);
    yield* removeFaults(this.after!, (candidate, otherSeeds) => this.attempt(candidate, otherSeeds));
    budget.startStage(this.isReadable ? STAGES.polishing : 1);
    for (const pass of passes) yield* this.repeat(pass, 0);
    yield* this.finalPasses();
  }

  /** A scenario counts as minimal once no reduction fails with its seed. Other seeds would gain little. */
  private *finish(budget: WorkBudget): Interruptible<void> {
    const trial = this.trial!;
    budget.startLastStage();
    for (let last: Failing | null = null; last !== this.after && !trial.isOver;) {
      last = this.after;
      for (const pass of passes) yield* this.repeat(pass, 0);
    }
    if (!trial.isOver) this.end = 'minimal';
  }

  private *shrinkSameSeed(budget: WorkBudget, isPinned: boolean): Interruptible<void> {
    budget.startStage(STAGES.pinning);
    yield* this.repeat(knownReductions, 0);
    if (!isPinned) yield* this.pinAgain();
    budget.startStage(STAGES.sameSeed);
    yield* this.repeat(knownReductions, 0);
    yield* this.repeat(fewerKindsOfFault, 0);
    yield* this.attempt(withoutTriggers(this.after!), 0);
    yield* removeChunks(this.after!, (candidate) => this.attempt(candidate, 0), 0);
  }

  /**
   * A late failure may need most of the earlier faults only for their effect on the timing. Another seed that fails in a
   * part of the original scenario has fewer faults to remove.
   */
  private *shrinkOtherFailure(budget: WorkBudget, parts: Iterable<Document>): Interruptible<void> {
    const best = this.after!;
    for (const part of parts) {
      budget.startStage(STAGES.otherFailure);
      if ((yield* this.attempt(part, OTHER_FAILURE_SEEDS)) === null) continue;
      yield* this.shrinkSameSeed(budget, false);
      if (this.after!.result.faults.length >= best.result.faults.length) this.after = best;
      return;
    }
  }

  /** The first parts of the original scenario. Their runs are short, so many seeds are affordable. */
  private earlyEnds(): readonly Document[] {
    const { atUs } = this.before!.violation;
    const { forUs, settleUs } = this.plan.scenario.run;
    return EARLY_FRACTIONS.map((fraction) => {
      const lengthUs = Math.ceil((Math.min(forUs, atUs) * fraction) / 100_000) * 100_000;
      return ending(this.original, lengthUs, atUs > forUs ? settleUs : 0);
    });
  }

  /** The scenario before its faults were converted to a fixed schedule. */
  private get original(): Document {
    return this.narrowed ?? this.before!.document;
  }

  private get isReadable(): boolean {
    return this.after!.result.faults.length <= READABLE_FAULTS;
  }

  /** Repeats all passes until none of them finds a reduction. */
  private *finalPasses(): Interruptible<void> {
    const trial = this.trial!;
    for (let last: Failing | null = null; last !== this.after && !trial.isOver;) {
      last = this.after;
      // The candidates of `earlierFaults` already vary the timing, so they are not tried with other seeds. Another seed
      // would probably elect a different leader.
      yield* this.repeat((failing) => earlierFaults(failing, this.affordable(OTHER_TIMINGS)), 0);
      for (const pass of passes) yield* this.repeat(pass, this.affordable(OTHER_SEEDS));
      const seeds = Math.min(SIMPLER_SETTING.seeds, Math.floor(SIMPLER_SETTING.work / workOf(last!.result)));
      if (last === this.after) yield* this.repeat(simplerSetting, this.affordable(seeds));
    }
    this.end = trial.isOver ? 'run-limit' : 'minimal';
  }

  /** Scales a number of retries to the budget, which would otherwise be spent on confirming that a scenario is minimal. */
  private affordable(retries: number): number {
    if (this.budget !== null) return FEWEST_RETRIES;
    const { maxRuns = AMPLE_RUNS } = this.plan;
    return Math.max(FEWEST_RETRIES, Math.ceil(retries * Math.min(1, maxRuns / AMPLE_RUNS)));
  }

  /**
   * A few dozen runs must suffice, so each reduction is tried once, with the same seed. Those that leave the start of the
   * run unchanged come first, because they usually succeed and make all later runs shorter.
   */
  private *shrinkCostly(result: RunResult, trace: readonly TraceRow[]): Interruptible<void> {
    const scripted = yield* this.attempt(pinned(this.after!.document, result, trace, this.plan.scenario), 0);
    yield* this.repeat(knownReductions, 0);
    if (scripted === null) yield* this.repeat(fewerNemesisEntries, 0);
    yield* this.repeat(fewerKindsOfFault, 0);
    yield* removeChunks(this.after!, (candidate) => this.attempt(candidate, 0), 0);
    for (const pass of largePasses) yield* this.repeat(pass, 0);
    const { budget, after } = this;
    if (budget !== null && !this.isReadable) yield* this.shrinkOtherFailure(budget, this.earlyEnds());
    if (budget === null && isCheap(after!.result)) yield* this.shrinkToTheEnd();
    else this.end = this.trial!.isOver ? 'run-limit' : 'minimal';
  }

  /**
   * A fixed schedule may not reproduce the run, because faults such as torn writes and lossy links make random choices
   * of their own. This method looks for another run that has the same violation and that a fixed schedule does
   * reproduce.
   */
  private *pinAgain(): Interruptible<void> {
    const { file, registry, strict } = this.plan;
    for (let last: Failing | null = null; last !== this.after && !this.trial!.isOver;) {
      last = this.after!;
      const [scenario] = loadScenarios({
        file,
        registry,
        text: JSON.stringify(last.document),
        isUneditable: true,
      }).scenarios;
      if (scenario === undefined) return;
      yield 'events';
      const { result, record } = yield* runSeedInterruptibly(scenario, last.seed, { strict, record: true });
      this.budget?.charge(result);
      const otherSeeds = this.budget === null ? PINNING_SEEDS : OTHER_SEEDS;
      if (yield* this.attempt(pinned(last.document, result, record?.trace ?? [], scenario), otherSeeds)) return;
      yield* this.repeat(fewerNemesisEntries, OTHER_SEEDS);
      yield* this.repeat(earlierEnd, OTHER_SEEDS);
    }
  }

  /** Applies a pass until none of its candidates fails. */
  private *repeat(pass: Pass, otherSeeds: number): Interruptible<void> {
    for (let last: Failing | null = null; last !== this.after;) {
      last = this.after!;
      for (const candidate of pass(last)) if (yield* this.attempt(candidate, otherSeeds)) break;
    }
  }

  /** Keeps a candidate if it fails with the current seed, or else with one of the seeds from 1 to `otherSeeds`. */
  private *attempt(candidate: Document, otherSeeds: number): Interruptible<Failing | null> {
    const seeds = new Set([this.after!.seed, ...Array.from({ length: otherSeeds }, (_, index) => index + 1)]);
    const failing = yield* this.trial!.attempt(withSeed(candidate, this.after!.seed), [...seeds]);
    if (failing === null || (yield* this.isTooSmall(failing))) return null;
    if (isGain(this.after!.result, failing.result)) this.budget?.noteGain();
    const measured = this.measuring && (yield* this.measuring.attempt(failing.document, [failing.seed]));
    this.after = { ...(measured ?? failing), document: withSeed(failing.document, failing.seed) };
    return this.after;
  }

  /**
   * Whether a smaller cluster stalls even without faults, as when a single node cannot elect itself. Such a stall is
   * not the original failure.
   */
  private *isTooSmall({ document, seed, violation }: Failing): Interruptible<boolean> {
    // A detector needs no quorum, so it errs for the same reason in a cluster of any size.
    if (this.plan.scenario.protocol.isDetector) return false;
    const { nodes } = this.after!.document;
    if (violation.kind !== 'liveness' || nodes === undefined || isEqual(document.nodes, nodes)) return false;
    return (yield* this.trial!.attempt(undisturbed(document), [seed])) !== null || this.trial!.isOver;
  }
}

function isGain(before: RunResult, after: RunResult): boolean {
  return after.faults.length < before.faults.length || workOf(after) <= (1 - LEAST_SAVING) * workOf(before);
}

function withSeed(document: Document, seed: number): Document {
  const { seed: _own, ...run } = (document.run ?? {}) as Readonly<Record<string, unknown>>;
  return { ...document, run: { ...run, seeds: `${seed}..${seed}` } };
}

/**
 * Removes all properties except the violated one. Also writes out default values, because only explicit fields can be
 * shrunk.
 */
function withExplicitFields(
  { document, violation, result }: Failing,
  { scenario, keepsScenario }: ShrinkPlan,
): Document {
  const { property, kind, atUs } = violation;
  const { expect, run, nodes, clients } = scenario;
  // A violation after the end of the run needs the liveness property for which the run was continued.
  const isInExtraTime = atUs > run.forUs + run.settleUs;
  // Listing a property whose observations the programs never report would make the scenario inconclusive.
  const applicable = expect.eventually.filter(
    (each, index) => !isOptional(each.property, scenario.protocol) || result.eventually[index]?.length,
  );
  const windows = applicable.filter((window) => (kind === 'liveness' ? window.property === property : isInExtraTime));
  // A default limit stays one. If it were written, a slow but correct system would fail the saved scenario.
  const eventually = windows.map((entry) => ({
    [entry.property]: findLiveness(entry.property, scenario.protocol)?.value ?? true,
    ...(!hasDefaultLimit(entry) && { within: asDuration(entry.withinUs) }),
    after: afterText(entry.after),
  }));
  const implied = expect.implied
    ?.map((each) => each.property)
    .filter((name) => kind !== 'liveness' || name === property);
  const mark = expect.never.find((each) => each.mark === forbiddenMarkOf(property))?.mark ?? null;
  const fixed = nodes.every(({ role }) => role === null);
  const plain = { ...(document.clients as object) };
  return {
    ...document,
    ...(fixed ? { nodes: nodes.length } : {}),
    clients: clients.from === undefined ? { ...plain, count: clients.count } : plain,
    run: {
      for: asDuration(run.forUs),
      settle: asDuration(run.settleUs),
      seeds: (document.run as { readonly seeds: string }).seeds,
    },
    expect: {
      always: kind === 'safety' && mark === null ? [property] : [],
      ...(mark !== null && { never: [keepsScenario ? { mark, in: 'this-scenario' } : mark] }),
      eventually,
      ...(isInExtraTime && implied?.length && { implied }),
      ...(expect.calmLatency && isInExtraTime && { calmLatency: (document.expect as Document).calmLatency }),
      ...(expect.calmSync && isInExtraTime && { calmSync: (document.expect as Document).calmSync }),
      ...(expect.leastWaitUs && isInExtraTime && { leastWait: asDuration(expect.leastWaitUs) }),
      ...(expect.mayStop && { mayStop: (document.expect as Document).mayStop }),
      ...(expect.known && { known: expect.known.map(({ text }) => text) }),
    },
  };
}
