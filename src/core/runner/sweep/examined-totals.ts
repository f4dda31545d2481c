import type { Model } from '../../models/model.ts';
import { TESTS } from '../../plugin/check-names.ts';
import type { FactSubject } from '../../verdicts/fact-details.ts';
import { total } from '../checks/examined.ts';
import { type Counts, MAIN_FUNCTIONS, type RunResult } from '../run-result.ts';
import { byName, type FactTally, type FactTotals } from './fact-totals.ts';
import { TestTotals } from './test-totals.ts';

/** If a type of operation fails this many times and never succeeds, chance is an unlikely explanation. */
const MANY = 10;

/** What the checks examined in all runs of a sweep or a hunt. */
export class ExaminedTotals {
  /** The number of liveness windows that had an outcome. */
  windows = 0;
  /** @internal The kinds of observation that the nodes have reported. */
  observed: readonly string[] = [];
  readonly tests = new TestTotals();
  private readonly checks = new Map<string, { readonly counts: Record<string, number>; runs: number }>();
  private readonly invoked: Record<string, number> = {};
  private readonly succeeded: Record<string, number> = {};
  /** The operations of the runs themselves. The extra time runs without faults and loss. */
  private readonly measured = { ok: 0, all: 0 };
  private readonly model: Model | undefined;
  private readonly facts: FactTotals;
  private runs = 0;
  /** The runs of early releases do not list their checks. */
  private areChecksListed = false;

  /** @param facts the facts of the same runs */
  constructor(model: Model | undefined, facts: FactTotals) {
    this.model = model;
    this.facts = facts;
  }

  /** For each check, the seeds in which it examined nothing, and the reason that the first such seed gave. */
  get idle(): Map<string, FactTally> {
    const idle = this.facts.where(({ kind }) => kind === 'idle-in-seed');
    return byName(idle.filter(({ subject }) => subject !== 'comparison' && subject !== 'lasting'));
  }

  add(run: RunResult): void {
    const { examined = {}, invoked, succeeded, operations, eventually } = run;
    this.tests.add(run);
    this.runs += 1;
    this.areChecksListed ||= run.examined !== undefined;
    if (run.observed !== undefined) this.observed = [...new Set([...this.observed, ...run.observed])];
    for (const [name, counts] of Object.entries(examined)) {
      const check = this.checks.getOrInsertComputed(name, () => ({ counts: {}, runs: 0 }));
      check.runs += 1;
      addTo(check.counts, counts);
    }
    addTo(this.invoked, invoked);
    addTo(this.succeeded, succeeded);
    this.measured.ok += operations.ok;
    this.measured.all += operations.ok + operations.fail + operations.info;
    for (const outcomes of eventually) this.windows += outcomes.length;
  }

  /** The names of the checks that took part in any run. */
  get names(): readonly string[] {
    return [...this.checks.keys()];
  }

  /** For each role of an async program, the number of nodes whose main function finished. */
  get mainFunctions(): Counts | undefined {
    return this.of(MAIN_FUNCTIONS);
  }

  /**
   * The property callbacks that may be misnamed: in every run, they were never called, while some custom observation
   * had no listener. Each is listed as `PROPERTY.CALLBACK`, with the reason.
   */
  get unusedCallbacks(): readonly (readonly [name: string, why: string])[] {
    return this.idleCallbacks.filter((each) => !isOfTest(each)).map(({ property, why }) => [property, why]);
  }

  /** @internal Describes the callbacks of tests that waited in vain for a response in every run. */
  get unansweredCallbacks(): readonly string[] {
    return this.idleCallbacks.filter(isOfTest).map(({ why }) => why);
  }

  private get idleCallbacks(): readonly FactTally[] {
    const idle = this.facts.where(({ kind, subject }) => kind === 'idle-in-seed' && subject === 'callback');
    return idle.filter(({ seeds }) => seeds === this.runs);
  }

  /** @internal Whether the runs show that a safety property took part in none of them. */
  lacks(name: string): boolean {
    return this.areChecksListed && !this.checks.has(name);
  }

  isOfHistory(name: string): boolean {
    return this.checks.get(name)?.counts['operations'] !== undefined;
  }

  of(name: string): Counts | undefined {
    const counts = this.checks.get(name)?.counts;
    if (!this.isOfHistory(name)) return counts;
    const { operations, ...others } = counts!;
    const isAboutOtherTypes = operations === 0 && total(this.succeeded) > 0;
    return isAboutOtherTypes ? counts : { ...this.succeeded, ...others };
  }

  /** Explains why a check examined nothing, or returns null if the check has evidence. */
  whyIdle(name: string, subject: FactSubject = 'property'): string | null {
    const idle = this.facts.of({ kind: 'idle-in-seed', subject, property: name });
    if (idle?.seeds === (this.checks.get(name)?.runs ?? this.runs)) return idle.why;
    return this.isOfHistory(name) ? this.unsuccessfulTypes() : null;
  }

  /** Returns a description if clients invoked operations and none of them succeeded. */
  withoutSuccess(): string | null {
    const { ok, all } = this.measured;
    if (all === 0 || ok > 0) return null;
    return `no client operation succeeded (${all} ${all === 1 ? 'was' : 'were'} invoked)`;
  }

  /**
   * Describes the types of operation that never succeeded, or returns null. A system that rejects every write or every
   * read satisfies every consistency model. Maelstrom likewise requires one success for each type.
   */
  unsuccessfulTypes(): string | null {
    const types = Object.keys(this.invoked).sort();
    const isUpdate = (f: string) => f !== 'read' && this.model?.operations[f]?.readOnly !== true;
    const hasUpdate = types.some((f) => isUpdate(f) && this.succeeded[f]! > 0);
    // Under contention, every compare-and-set may correctly fail.
    const isOwed = (f: string) => (isUpdate(f) && !hasUpdate) || (this.invoked[f]! >= MANY && f !== 'cas');
    const unsuccessful = types.filter((f) => this.succeeded[f] === 0 && this.invoked[f]! > 0 && isOwed(f));
    return unsuccessful.map((f) => `no ${f} succeeded (${this.invoked[f]} invoked)`).join(', ') || null;
  }
}

function isOfTest({ property }: FactTally): boolean {
  return property.startsWith(`${TESTS}.`);
}

function addTo(sums: Record<string, number>, counts: Counts): void {
  for (const [name, count] of Object.entries(counts)) sums[name] = (sums[name] ?? 0) + count;
}
