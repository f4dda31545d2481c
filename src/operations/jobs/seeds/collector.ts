import { diagnosticOf, IN_REASON } from '../../../core/runner/facts/facts.ts';
import type { Diagnostic, RunResult, ScenarioResult } from '../../../core/runner/scenario-result.ts';
import { areSiblings, mayBeControl, type Swept, sweptOf } from '../../../core/runner/sweep/control-variants.ts';
import { type RunStore, Sweep } from '../../../core/runner/sweep/sweep.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { countSeeds } from '../../../core/scenario/sections/seeds.ts';
import type { SeedOutcome } from './run-one.ts';
import type { SeedSelection } from './seeds.ts';

/** One scenario and the seeds to run for it. */
export interface ScenarioSeeds {
  readonly scenario: Scenario;
  readonly seeds: SeedSelection;
}

/** Seeds that have no result because the workers that ran them died. */
export interface LostSeeds {
  readonly scenario: Scenario;
  readonly seeds: readonly number[];
  readonly reason: string;
}

/** A scenario in which some seeds did not run. */
export interface Shortfall {
  readonly scenario: Scenario;
  readonly ran: number;
  readonly of: number;
}

export interface CollectorPlan {
  /** The number of failing seeds, across all scenarios, after which the sweep stops. Infinity means no limit. */
  readonly maxFailures: number;
  /** If true, a scenario with warnings fails. */
  readonly denyWarnings?: boolean;
  /** Creates the store for a scenario's runs. By default, they stay in memory. */
  readonly createStore?: (scenario: Scenario) => RunStore;
  /** If true, the runs reach only `onRun`. A scenario's result then tells only of lost seeds and of nondeterminism. */
  readonly skipsTotals?: boolean;
  /** Called with each run in seed order, regardless of the order in which the runs finished. */
  readonly onRun?: (scenario: Scenario, run: RunResult) => void;
  /**
   * Returns true if the sweep ended because its time budget ran out. The verdict is then based on the seeds that did
   * run.
   */
  readonly fewerWillDo: () => boolean;
  /** Called when all seeds of a scenario have run. */
  readonly onScenario?: (result: ScenarioResult) => void;
}

/** Takes the outcomes of all seeds in order, and builds each scenario's result. */
export class Collector {
  readonly lost: LostSeeds[] = [];
  seedsRun = 0;
  failures = 0;
  divergence: string | null = null;
  private readonly jobs: readonly ScenarioSeeds[];
  private readonly plan: CollectorPlan;
  private readonly ran: number[];
  private readonly finished = new Map<number, ScenarioResult>();
  private current: { readonly job: number; readonly sweep: Sweep } | null = null;
  private readonly swept: Swept[] = [];
  /** The variants whose seeds have run, and whose results wait for a sibling. */
  private readonly waiting: { readonly job: number; readonly sweep: Sweep }[] = [];

  constructor(jobs: readonly ScenarioSeeds[], plan: CollectorPlan) {
    this.jobs = jobs;
    this.plan = plan;
    this.ran = jobs.map(() => 0);
  }

  /** Whether the remaining seeds are no longer needed. */
  get isDone(): boolean {
    return this.failures >= this.plan.maxFailures || this.divergence !== null;
  }

  /** Processes the outcome of the next seed. Outcomes must arrive in seed order. */
  take(job: number, { result, divergence }: SeedOutcome): void {
    const { scenario } = this.jobs[job]!;
    const sweep = this.sweepOf(job);
    if (!this.plan.skipsTotals) sweep.add(result);
    this.plan.onRun?.(scenario, result);
    this.ran[job]! += 1;
    this.seedsRun += 1;
    if (result.verdict === 'fail') this.failures += 1;
    this.divergence = divergence;
    if (divergence !== null) {
      const message = `seed ${result.seed} is not deterministic: it ran differently the second time`;
      const remedy = 'Use only the clock and the random numbers that the simulator provides';
      sweep.report(diagnosticOf({ kind: 'not-reproducible', message, remedy }));
    }
  }

  lose(job: number, seeds: readonly number[], reason: string): void {
    const { scenario } = this.jobs[job]!;
    const previous = this.lost.at(-1);
    if (previous?.scenario !== scenario || previous.reason !== reason) this.lost.push({ scenario, seeds, reason });
    else this.lost[this.lost.length - 1] = { ...previous, seeds: [...previous.seeds, ...seeds] };
  }

  /** Seeds arrive in scenario order, so a new scenario means that the previous one is complete. */
  private sweepOf(job: number): Sweep {
    if (this.current?.job === job) return this.current.sweep;
    const { scenario, seeds } = this.jobs[job]!;
    this.finish(scenario);
    const store = this.plan.createStore?.(scenario);
    const sweep = new Sweep(scenario, {
      seedsArePartial: seeds.partial,
      ...(store && { store }),
      denyWarnings: this.plan.denyWarnings ?? false,
    });
    this.current = { job, sweep };
    return sweep;
  }

  /** Computes the result of the current scenario, unless it depends on the variant that runs next. */
  private finish(next?: Scenario): void {
    if (this.current === null) return;
    const { job, sweep } = this.current;
    const swept = sweptOf(this.jobs[job]!.scenario, sweep.evidence);
    const mustWait = this.waiting.length > 0 || mayBeControl(swept);
    this.swept.push(swept);
    this.waiting.push(this.current);
    this.current = null;
    if (mustWait && next !== undefined && areSiblings(swept.scenario, next)) return;
    for (const each of this.waiting.splice(0)) this.evaluate(each.job, each.sweep);
  }

  /** Ends the sweep. Scenarios in which no seed ran also get a result. */
  end(): void {
    this.finish();
    for (const [job, { scenario, seeds }] of this.jobs.entries()) {
      if (this.finished.has(job) || countSeeds(seeds.ranges) === 0) continue;
      this.evaluate(job, new Sweep(scenario, { seedsArePartial: true, denyWarnings: this.plan.denyWarnings ?? false }));
    }
  }

  private evaluate(job: number, sweep: Sweep): void {
    const { scenario, seeds } = this.jobs[job]!;
    const planned = countSeeds(seeds.ranges);
    const lost = this.lost.filter((each) => each.scenario === scenario);
    for (const each of lost) sweep.report(lostSeedsDiagnostic(each));
    const fewerWillDo = this.plan.fewerWillDo() && lost.length === 0;
    const isShort = this.ran[job]! < planned;
    const limitedBy = seeds.isOneSeed ? 'seed' : isShort && fewerWillDo && !seeds.partial ? 'time-budget' : undefined;
    const result = sweep.finish(seeds.partial || isShort, { planned, fewerWillDo, limitedBy, swept: this.swept });
    this.finished.set(job, result);
    this.plan.onScenario?.(result);
  }

  /** The results, in scenario order. */
  get results(): readonly ScenarioResult[] {
    return [...this.finished].sort(([a], [b]) => a - b).map(([, result]) => result);
  }

  /** The scenarios in which some seeds did not run. */
  get shortfalls(): readonly Shortfall[] {
    return this.jobs
      .map(({ scenario, seeds }, job) => ({ scenario, ran: this.ran[job]!, of: countSeeds(seeds.ranges) }))
      .filter(({ ran, of }) => ran < of);
  }
}

export function lostSeedsDiagnostic({ seeds, reason }: LostSeeds): Diagnostic {
  const which =
    seeds.length === 1 ? `seed ${seeds[0]} has` : `${seeds.length} seeds, starting with seed ${seeds[0]}, have`;
  const message = `${which} no result: ${reason.split('\n')[0]}`;
  return diagnosticOf({ kind: 'seeds-not-run', code: 'lost-seeds', message, remedy: IN_REASON });
}
