import type { Metric } from '../../metrics/metric.ts';
import type { Statistics } from '../../metrics/statistics/statistics.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { scenarioVerdict } from '../../verdicts/verdicts.ts';
import { checkExpectations } from '../checks/expectations.ts';
import type { Diagnostic } from '../diagnostic.ts';
import { rules } from '../diagnostics/registry.ts';
import type { Totals } from '../diagnostics/rule.ts';
import { RuleSet } from '../diagnostics/rule-set.ts';
import { sweepTotalsOf } from '../diagnostics/totals.ts';
import { deniedWarnings } from '../facts/facts.ts';
import { scopeOf } from '../facts/scope.ts';
import type { RunResult } from '../run-result.ts';
import type { ScenarioResult } from '../scenario-result.ts';
import { uncheckedOf } from '../unchecked/unchecked.ts';
import type { Swept } from './control-variants.ts';
import { Evidence } from './evidence.ts';
import { neverFiredEntries } from './fired.ts';

/**
 * Stores the runs of a sweep for reports that list every run. An implementation may keep them in memory, write them to
 * a file, or discard them.
 */
export interface RunStore extends Iterable<RunResult> {
  add(run: RunResult): void;
}

export interface SweepSettings {
  /** Only some of the scenario's seeds run, so expectations that depend on all seeds are not decided. */
  readonly seedsArePartial: boolean;
  /** The default keeps runs in memory. */
  readonly store?: RunStore;
  /** If true, any warning causes the scenario to fail. */
  readonly denyWarnings?: boolean;
  /** @internal The metrics of stored runs, which may include some that the protocol does not have. */
  readonly storedMetrics?: readonly Metric[];
}

export interface SeedPlan {
  readonly planned: number;
  readonly fewerWillDo: boolean;
  /**
   * The reason that only some seeds run. This field is set if the remaining seeds will not be merged in later.
   * Expectations that need the remaining seeds then stay unchecked.
   */
  readonly limitedBy?: 'seed' | 'time-budget' | undefined;
  /** @internal Everything that the command has swept, from which the controls among variants are identified. */
  readonly swept?: readonly Swept[];
}

/** Collects the runs of one scenario in seed order and checks its expectations over all of them. */
export class Sweep {
  readonly evidence: Evidence;
  private readonly scenario: Scenario;
  private readonly options: SweepSettings;
  private readonly store: RunStore;
  private readonly rules: RuleSet<Totals>;
  private readonly reported: Diagnostic[] = [];

  constructor(scenario: Scenario, options: SweepSettings) {
    if (scenario?.protocol === undefined || typeof options !== 'object')
      throw new TypeError(
        'new Sweep(scenario, options): expected a scenario from loadScenarios, and the options { seedsArePartial }',
      );
    this.scenario = scenario;
    this.options = options;
    this.store = options.store ?? new MemoryStore();
    this.evidence = new Evidence(this.scenario, options.storedMetrics);
    this.rules = new RuleSet(rules, scenario);
  }

  add(result: RunResult): void {
    this.evidence.add(result);
    this.rules.add(result);
    this.store.add(result);
  }

  /** Records a problem that the runs themselves do not show, such as lost seeds. */
  report(diagnostic: Diagnostic): void {
    this.reported.push(diagnostic);
  }

  /**
   * @param seedsArePartial overrides the option if the sweep ended early
   * @param plan the number of planned seeds, and whether the seeds that ran are enough for a verdict
   */
  finish(seedsArePartial = this.options.seedsArePartial, plan: SeedPlan | null = null): ScenarioResult {
    const { scenario, evidence } = this;
    evidence.samples.compact();
    const { runs, verdicts } = evidence;
    const metrics = statisticsByMetric(evidence);
    // If no seed ran, there is nothing to report about faults and expectations.
    const neverFired = runs === 0 ? [] : neverFiredEntries(scenario, evidence.fired);
    const scope = scopeOf(scenario, { isPartial: seedsArePartial, limitedBy: plan?.limitedBy });
    const expectations = runs === 0 ? [] : checkExpectations({ scenario, evidence, metrics, scope });
    const planned = plan?.planned ?? runs;
    const { tests } = evidence.examined;
    const unfinished = tests.unfinished?.seeds ?? 0;
    const seeds = {
      planned,
      run: runs,
      passed: verdicts.pass.seeds - unfinished,
      failed: verdicts.fail.seeds,
      inconclusive: verdicts.inconclusive.seeds + unfinished,
    };
    const unchecked = uncheckedOf({ scenario, expectations, evidence });
    const totals = { scenario, seeds, expectations, unchecked, neverFired, evidence };
    const conditions = { scope, swept: plan?.swept ?? [], fewerWillDo: plan?.fewerWillDo ?? false };
    const found = [...this.reported, ...this.rules.finish(sweepTotalsOf({ ...totals, ...conditions }))];
    const diagnostics = this.options.denyWarnings ? deniedWarnings(found) : found;
    const verdict = scenarioVerdict({ seeds, expectations, diagnostics });
    const results = unfinished === 0 ? this.store : mapped(this.store, (run) => tests.revised(run, scenario));
    return { ...totals, verdict, diagnostics, metrics, marks: countMarks(evidence), runs: results };
  }
}

function mapped(runs: Iterable<RunResult>, change: (run: RunResult) => RunResult): Iterable<RunResult> {
  return {
    *[Symbol.iterator]() {
      for (const run of runs) yield change(run);
    },
  };
}

export class MemoryStore implements RunStore {
  private readonly runs: RunResult[] = [];

  add(run: RunResult): void {
    this.runs.push(run);
  }

  [Symbol.iterator](): Iterator<RunResult> {
    return this.runs[Symbol.iterator]();
  }
}

function statisticsByMetric({ metrics, samples }: Evidence): Record<string, Statistics> {
  const measured = metrics.map((metric) => [metric.name, samples.statisticsOf(metric)] as const);
  return Object.fromEntries(measured.filter(([, { count }]) => count > 0));
}

function countMarks({ marks }: Evidence): Record<string, number> {
  const counts = [...marks].map(([mark, { seeds }]) => [mark, seeds] as const);
  return Object.fromEntries(counts.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * Returns the result of a scenario for a single seed. Unlike the run's own verdict, this result also covers metric
 * bounds and coverage marks.
 */
export function resultOfSeed(scenario: Scenario, run: RunResult): ScenarioResult {
  const sweep = new Sweep(scenario, { seedsArePartial: true });
  sweep.add(run);
  return sweep.finish(true, { planned: 1, fewerWillDo: false, limitedBy: 'seed' });
}
