import type { RecordedViolation } from '../../../core/runner/checks/check-log.ts';
import { isExpected } from '../../../core/runner/checks/findings.ts';
import { LiveRun } from '../../../core/runner/live-run.ts';
import { resultOfRun } from '../../../core/runner/phases/result-of-run.ts';
import { execute } from '../../../core/runner/run.ts';
import type { RunOptions } from '../../../core/runner/run-options.ts';
import type { Extent } from '../../../core/runner/run-result.ts';
import type { RunViolation, Verdict } from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import { type Document, loadScenarios, type Registry } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { hasDeadline } from '../../../core/scenario/sections/eventually.ts';
import type { Failing, StopName } from '../../../report/results/shrinking.ts';
import type { WorkBudget } from './budget.ts';
import { violationsOf } from './forbidden-marks.ts';
import { stopsAsViolations } from './stops.ts';

/** The violation that a smaller scenario must reproduce. */
export interface Wanted {
  readonly property: string;
  readonly kind: RunViolation['kind'];
  readonly cause?: string | undefined;
  readonly extent?: Extent | undefined;
}

export interface TrialPlan {
  readonly wanted: Wanted;
  /** Set if a candidate must reproduce this stop instead of a violation. */
  readonly stop?: StopName | undefined;
  /** The path of the original scenario, from which its protocol file is resolved. */
  readonly file: string;
  readonly registry: Registry;
  readonly strict: boolean;
  /** The number of runs after which the search ends. Default: no limit. */
  readonly maxRuns?: number;
  readonly budget?: WorkBudget | null;
  /** The linearizability checker's budget, if not the usual one. */
  readonly searchBudget?: number | undefined;
  /** See `RunOptions`. */
  readonly horizonAtUs?: number | undefined;
  /** Whether the candidates have metrics, which no search reads. */
  readonly isMeasured?: boolean;
  /** Whether to refuse a candidate that runs away after its violation, unless the original scenario does so too. */
  readonly refusesRunaways?: boolean;
  /** Returns a loaded candidate with only the checks that the search needs. Default: it keeps all its checks. */
  readonly withNeededChecks?: (candidate: Scenario, document: Document) => Scenario;
}

interface Outcome {
  readonly verdict: Verdict;
  /** The first safety property that the run violated unexpectedly. */
  readonly violated: string | undefined;
}

/** Tests whether candidate scenarios still fail in the same way. */
export class Trial {
  runs = 0;
  private readonly plan: TrialPlan;
  /** The outcome of each run that did not reproduce the violation. Such a run may have failed in another way. */
  private readonly outcomes = new Map<string, Outcome>();
  /** The candidates that the runaway guard has stopped. */
  private readonly runaways = new Set<string>();
  /** Whether the first candidate, which is the original scenario, already ends before its deadline. */
  private mayCutDeadline: boolean | undefined;
  /** Whether runaways are accepted, which also depends on the first candidate. */
  private mayRunAway: boolean | undefined;

  constructor(plan: TrialPlan) {
    this.plan = plan;
  }

  get isOver(): boolean {
    const { maxRuns = Number.POSITIVE_INFINITY, budget } = this.plan;
    return this.runs >= maxRuns || budget?.isStageOver === true;
  }

  /** Returns the first seed that reproduces the violation, or null if none does or the document is invalid. */
  attempt(document: Document, seeds: readonly number[]): Interruptible<Failing | null> {
    return this.firstFailing(document, seeds, false);
  }

  /** Whether a seed reproduces the violation. This is cheaper than `attempt`, because the run can end at the violation. */
  *reproduces(document: Document, seed: number): Interruptible<boolean> {
    const { stop, budget, refusesRunaways } = this.plan;
    const needsWholeRun = stop !== undefined || budget != null || refusesRunaways === true;
    return (yield* this.firstFailing(document, [seed], !needsWholeRun)) !== null;
  }

  private *firstFailing(
    document: Document,
    seeds: readonly number[],
    endsEarly: boolean,
  ): Interruptible<Failing | null> {
    const { file, registry, stop } = this.plan;
    const text = JSON.stringify(document);
    if (this.runaways.has(text)) return null;
    let scenario: Scenario | null = null;
    for (const seed of seeds) {
      const key = `${seed} ${text}`;
      if (this.isOver || this.outcomes.has(key)) continue;
      scenario ??= loadScenarios({ file, text, registry, isUneditable: true }).scenarios[0] ?? null;
      if (scenario === null) return null;
      this.mayCutDeadline ??= this.cutsDeadline(scenario);
      if (this.cutsDeadline(scenario) && !this.mayCutDeadline) return null;
      this.runs += 1;
      // Notify the watchdog that handlers run next. The previous run ended in the checking phase.
      yield 'events';
      const checked = this.plan.withNeededChecks?.(scenario, document) ?? scenario;
      const run = new LiveRun(checked, seed, this.optionsFor(scenario, endsEarly));
      yield* execute(run);
      const result = resultOfRun(run);
      this.plan.budget?.charge(result);
      const violations =
        stop === undefined ? violationsOf(result, scenario) : stopsAsViolations(result, scenario, stop);
      const violation = violations.find((each) => this.isWanted(each));
      this.mayRunAway ??= run.hasRunAway || !this.plan.refusesRunaways;
      // Such a run is no smaller. Other seeds would probably run away too, and each would reach the guard's limit.
      if (run.hasRunAway && !this.mayRunAway && violation !== undefined && violation.kind !== 'error') {
        this.runaways.add(text);
        return null;
      }
      if (violation !== undefined) return { document, seed, result, violation };
      const unsafe = result.violations.find(({ kind, expected }) => kind === 'safety' && !expected);
      this.outcomes.set(key, { verdict: result.verdict, violated: unsafe?.property });
    }
    return null;
  }

  /** Whether an earlier attempt ran this seed, and it passed. */
  hasPassed(document: Document, seed: number): boolean {
    return this.outcomeOf(document, seed)?.verdict === 'pass';
  }

  /** Returns the outcome of an earlier attempt that ran this seed and did not reproduce the violation. */
  outcomeOf(document: Document, seed: number): Outcome | undefined {
    return this.outcomes.get(`${seed} ${JSON.stringify(document)}`);
  }

  private optionsFor({ expect }: Scenario, endsEarly: boolean): RunOptions {
    const { strict, searchBudget, horizonAtUs, isMeasured = false } = this.plan;
    const isWanted = (each: RecordedViolation) => this.isWanted({ ...each, expected: isExpected(each, expect) });
    const stopsAfter = endsEarly ? isWanted : undefined;
    return { strict, searchBudget, horizonAtUs, withoutMetrics: !isMeasured, stopsAfter };
  }

  /** The extra time would still find the violation, but the saved scenario would have a warning. */
  private cutsDeadline({ expect, run }: Scenario): boolean {
    return expect.eventually
      .filter(hasDeadline)
      .some(
        ({ property, after, withinUs }) =>
          property === this.plan.wanted.property && after.kind === 'settle' && withinUs > run.settleUs,
      );
  }

  private isWanted({ property, kind, cause, extent, expected }: Wanted & Pick<RunViolation, 'expected'>): boolean {
    const { wanted } = this.plan;
    // With one key and one client left, a locked key would look like the end of all service.
    if (extent !== (wanted.extent ?? extent)) return false;
    return property === wanted.property && kind === wanted.kind && cause === (wanted.cause ?? cause) && !expected;
  }
}
