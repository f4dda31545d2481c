import { plural } from '../../../core/base/text/quantities.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { readsConverge } from '../../../core/checkers/liveness/reads-converge.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import { isOptional } from '../../../core/runner/checks/examined.ts';
import { faultRules } from '../../../core/runner/diagnostics/registry.ts';
import { RuleSet } from '../../../core/runner/diagnostics/rule-set.ts';
import { diagnosticOf, type Fact, IN_REASON } from '../../../core/runner/facts/facts.ts';
import { MAIN_FUNCTIONS } from '../../../core/runner/run-result.ts';
import type { Diagnostic, RunResult } from '../../../core/runner/scenario-result.ts';
import { CheckTotals } from '../../../core/runner/sweep/check-totals.ts';
import { neverFiredEntries } from '../../../core/runner/sweep/fired.ts';
import { whichSeeds } from '../../../core/runner/sweep/wording.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Document } from '../../../core/scenario/text/document.ts';
import type { FactKind } from '../../../core/verdicts/table.ts';
import { stopsOf } from '../../../operations/jobs/shrink/stops.ts';
import { huntedMarks } from './checks/exercised.ts';
import type { Profile } from './profile.ts';
import { omittedFaults } from './programs/coverage.ts';
import type { Finding, HuntEvidence } from './result.ts';
import { type Hunted, huntRules } from './rules.ts';

/** A failing seed of a hunt. */
export interface Failure extends Pick<Finding, 'property' | 'cause' | 'window' | 'message' | 'seed'> {
  /**
   * The failing run, or null if the failure is not a property violation, for example if the worker died or a forbidden
   * coverage mark was reached.
   */
  readonly run: RunResult | null;
}

/** The first seed of a hunt that has a kind of stop, and does not fail. */
export interface FirstStop extends Failure {
  readonly kind: FactKind;
  readonly run: RunResult;
}

/** Whether a run is inconclusive only because too few operations succeeded. */
export function isVacuous({ verdict, inconclusive }: RunResult): boolean {
  return verdict === 'inconclusive' && inconclusive.every((each) => each.isVacuous);
}

/** Whether a warning is about a client timeout that the user did not set. A hunt chooses short timeouts on purpose. */
export function isAboutGeneratedTimeout({ code }: Diagnostic, { clients }: Document): boolean {
  return code === 'short-timeout' && (clients as Document | undefined)?.timeout === undefined;
}

/** Each false assertion of a run is a finding of its own. Shrinking keeps only the first violation. */
function furtherFailures({ seed, violations }: RunResult): readonly Failure[] {
  const [, ...later] = violations.filter(({ expected }) => !expected);
  return later.flatMap(({ property, cause, message }) =>
    cause === undefined || property === 'exception' ? [] : { property, cause, message, seed, run: null },
  );
}

/** Counts the runs of a hunt. The runs come from different scenarios, so only per-run expectations are checked. */
export class HuntTally {
  private readonly counts = { run: 0, passed: 0, failed: 0, inconclusive: 0, vacuous: 0 };
  readonly failures: Failure[] = [];
  /** The key names the kind of the stop and its property. */
  readonly stops = new Map<string, FirstStop>();
  readonly marks = new Set<string>();
  readonly droppedKinds = new Set<string>();
  /** The first run in which a checker reached no verdict, although clients were served. */
  firstUndecided: RunResult | null = null;
  /** What the probe observed, if there was one. */
  profile: Profile | null = null;
  private readonly scenario: Scenario;
  private readonly document: Document;
  private readonly checks: CheckTotals;
  private readonly rules: RuleSet<Hunted>;
  /** The kinds of expectation that describe only the user's own scenario. */
  readonly unapplied: ('eventually' | 'sometimes' | 'violated' | 'metrics')[] = ['sometimes', 'violated', 'metrics'];
  /** Names the runs that have a fact. */
  whichRuns = whichSeeds;
  private hasExercisedCheck = false;
  private firstVacuous: RunResult | null = null;
  private readonly totals = { virtualTimeUs: 0, invoked: 0, succeeded: 0 };
  private readonly recoveries = new Map<string, number>();
  private readonly faultsByVerb = new Map<string, number>();
  /** How often each fault entry fired. The user's own entries have the same paths in every generated scenario. */
  private readonly fired = new Map<string, { episodes: number; withoutEffect: number }>();

  /** @param document the fields that the user set, which are the same in all generated scenarios */
  constructor(scenario: Scenario, document: Document = {}) {
    this.scenario = scenario;
    this.document = document;
    this.rules = new RuleSet(huntRules, scenario);
    this.checks = new CheckTotals(scenario.clients.workload?.model);
  }

  /**
   * Some generated scenarios are so hostile that hardly any operation succeeds. Their seeds violate no property, so
   * they count as passed, provided that most seeds show that the protocol serves its clients.
   */
  get seeds(): {
    readonly run: number;
    readonly passed: number;
    readonly failed: number;
    readonly inconclusive: number;
  } {
    const { vacuous, ...seeds } = this.counts;
    return seeds.passed > vacuous
      ? { ...seeds, passed: seeds.passed + vacuous }
      : { ...seeds, inconclusive: seeds.inconclusive + vacuous };
  }

  /**
   * The number of failing seeds, without those that repeat the cause of an earlier one. A frequent and harmless exit
   * then cannot end the search before a rare one is found. If every seed fails, searching on is pointless.
   */
  get distinctFailures(): number {
    const { failures, counts } = this;
    if (counts.failed === counts.run) return failures.length;
    return new Set(failures.map(({ cause, seed }) => cause ?? seed)).size;
  }

  add(run: RunResult): void {
    for (const mark of run.marks) this.marks.add(mark);
    for (const kind of run.droppedKinds ?? []) this.droppedKinds.add(kind);
    this.checks.add(run);
    this.addEvidence(run);
    for (const [name, count] of Object.entries(run.recoveries ?? {}))
      this.recoveries.set(name, (this.recoveries.get(name) ?? 0) + count);
    this.rules.add(run);
    const failure = this.failureIn(run);
    if (failure === null) this.addStops(run);
    this.hasExercisedCheck ||= (run.exercised ?? []).length > 0;
    this.counts.run += 1;
    if (failure !== null) {
      this.counts.failed += 1;
      this.failures.push(failure, ...furtherFailures(run));
    } else if (isVacuous(run)) {
      this.counts.vacuous += 1;
      this.firstVacuous ??= run;
    } else if (run.verdict === 'inconclusive') {
      this.counts.inconclusive += 1;
      this.firstUndecided ??= run;
    } else this.counts.passed += 1;
  }

  private addStops(run: RunResult): void {
    for (const { kind, property, message } of stopsOf(run))
      this.stops.getOrInsertComputed(`${kind} ${property}`, () => ({ kind, property, message, seed: run.seed, run }));
  }

  private addEvidence({ virtualTimeUs, operations: { ok, fail, info }, faults }: RunResult): void {
    this.totals.virtualTimeUs += virtualTimeUs;
    this.totals.invoked += ok + fail + info;
    this.totals.succeeded += ok;
    for (const { verb, entry, noEffect } of faults) {
      this.faultsByVerb.set(verb, (this.faultsByVerb.get(verb) ?? 0) + 1);
      const fired = this.fired.getOrInsertComputed(entry, () => ({ episodes: 0, withoutEffect: 0 }));
      fired.episodes += 1;
      if (noEffect) fired.withoutEffect += 1;
    }
  }

  get evidence(): HuntEvidence {
    const { virtualTimeUs, ...operations } = this.totals;
    return {
      virtualTimeMs: Math.round(virtualTimeUs / 1000),
      operations,
      faults: Object.fromEntries(this.faultsByVerb),
      ...(this.recoveries.size > 0 && { recoveries: Object.fromEntries(this.recoveries) }),
    };
  }

  /** Diagnostics about inconclusive seeds, and about scenario expectations that a hunt does not check. */
  get diagnostics(): readonly Diagnostic[] {
    const all = [
      ...this.rules.finish(this.hunted, this.whichRuns),
      ...this.idleFaults,
      ...this.facts.map((fact) => diagnosticOf(fact)),
    ];
    return all.filter((each) => !isAboutGeneratedTimeout(each, this.document));
  }

  private get idleFaults(): readonly Diagnostic[] {
    const { scenario, fired, counts } = this;
    // A failure ends the search early, so the remaining seeds might have fired the user's faults.
    if (counts.failed > 0) return [];
    return new RuleSet(faultRules, scenario).finish({
      scenario,
      scope: 'whole',
      seeds: counts,
      evidence: { fired },
      neverFired: neverFiredEntries(scenario, fired),
      hasVerdict: true,
      swept: [],
    });
  }

  private get facts(): readonly Fact[] {
    const facts = this.counts.failed === 0 ? [...omittedFaults(this.scenario, this.profile)] : [];
    if (this.seeds.inconclusive > 0) {
      const { seed, inconclusive } = (this.firstUndecided ?? this.firstVacuous)!;
      const { property, why } = inconclusive[0]!;
      const count = plural(this.seeds.inconclusive, 'seed is', 'seeds are');
      const message = `${count} undecided. First seed ${seed}, ${property}: ${why}`;
      facts.push({ kind: 'undecided', remedy: IN_REASON, message });
    }
    const { vacuous, passed } = this.counts;
    if (vacuous > 0 && passed > vacuous) {
      const { seed, inconclusive } = this.firstVacuous!;
      const message =
        `${vacuous} of the ${passed + vacuous} seeds without a failure had too few successful ` +
        `operations to show anything. First seed ${seed}: ${inconclusive[0]!.why}`;
      facts.push({ kind: 'not-covered', message });
    }
    const ignored = this.unapplied.filter((kind) =>
      this.scenario.expect[kind].some(({ position }) => position !== null),
    );
    if (ignored.length > 0) {
      const names = ignored.map((kind) => `expect.${kind}`).join(', ');
      const message = `these checks are not applied to generated scenarios: ${names}`;
      facts.push({ kind: 'expectation-omitted', message });
    }
    if (this.ignoresResults) {
      const message = `no property checks the results that clients get; for an eventually consistent store, add '${readsConverge.name}' to 'liveness'`;
      facts.push({ kind: 'probable-mistake', code: 'nothing-checked', message });
    }
    for (const message of this.checks.seedFacts.warnings) facts.push({ kind: 'probable-mistake', message });
    return facts;
  }

  private get hunted(): Hunted {
    const { scenario, seeds, document } = this;
    const { examined } = this.checks;
    const checks = examined.names.filter((name) => name !== MAIN_FUNCTIONS);
    const idle = checks.flatMap((name) => {
      const why = examined.whyIdle(name);
      return why === null ? [] : [[name, why] as const];
    });
    const idleListed = idle.filter(([name]) => {
      return scenario.expect.always.some(({ property, position }) => property === name && position !== null);
    });
    const hasLivenessOutcome = examined.windows > 0 || this.hasExercisedCheck;
    const hasVerdict = idle.length < checks.length || hasLivenessOutcome || huntedMarks(scenario).length > 0;
    const idleDefaults = idle.filter((each) => !idleListed.includes(each) && !isOptional(each[0], scenario.protocol));
    const evidence = this.checks;
    return { scenario, document, scope: 'whole', seeds, evidence, hasVerdict, idleListed, idleDefaults, isHunt: true };
  }

  private get ignoresResults(): boolean {
    const { expect, clients, protocol } = this.scenario;
    const isUnchecked =
      expect.always.length === 0 && expect.eventually.every(({ property }) => property === progress.name);
    // If the protocol has guarantees, the user has turned them off on purpose.
    const promised = protocol.promises?.(this.scenario.options);
    // A system that promises nothing has a note of its own.
    if (capabilitiesOf(protocol).usesDrivers) return false;
    return isUnchecked && clients.count > 0 && promised !== undefined && [...promised].length === 0;
  }

  private failureIn(run: RunResult): Failure | null {
    const { seed } = run;
    const violation = run.violations.find(({ expected }) => !expected);
    if (violation !== undefined) {
      const { property, cause, window, message } = violation;
      return {
        property,
        ...(cause !== undefined && { cause }),
        ...(window !== undefined && { window }),
        message,
        seed,
        run,
      };
    }
    const mark = huntedMarks(this.scenario).find((each) => run.marks.includes(each));
    if (mark === undefined) return null;
    return { property: `never ${mark}`, message: `the mark '${mark}' was reached`, seed, run: null };
  }
}
