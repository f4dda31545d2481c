// A rule finds one kind of doubt about a result. It first states its findings as data, and words them separately.
import type { Scenario } from '../../scenario/scenario.ts';
import type { InconclusiveKind } from '../../verdicts/kinds.ts';
import type { FactKind, Row, Scope } from '../../verdicts/table.ts';
import type { FactDetails } from '../facts/facts.ts';
import type { RunResult } from '../run-result.ts';
import type { ScenarioResult } from '../scenario-result.ts';
import type { Swept } from '../sweep/control-variants.ts';
import type { whichSeeds } from '../sweep/wording.ts';

/** What a sweep knows once its seeds have run and its expectations have been checked. */
export interface Totals
  extends Pick<ScenarioResult, 'scenario' | 'seeds' | 'expectations' | 'unchecked' | 'neverFired' | 'evidence'> {
  readonly scope: Scope;
  /** True if a time budget ended the sweep, in which case the seeds that ran are enough for a verdict. */
  readonly fewerWillDo: boolean;
  /** Everything that the command has swept, including this scenario. */
  readonly swept: readonly Swept[];
  /** True if any expectation has passed or failed, or may still do so in other shards. */
  readonly hasVerdict: boolean;
  /** The expectations that only the seeds which did not run can decide, such as `violated: linearizable`. */
  readonly leftToOtherSeeds: readonly string[];
  /** True if an expectation does not apply to this drill, but to another of the same cluster. */
  readonly isCheckedInOtherDrills: boolean;
  /** The checks that apply by default and examined nothing, with the reason. */
  readonly idleDefaults: readonly (readonly [name: string, why: string])[];
}

/** The kind of a finding selects its severity. Each rule adds the data that its sentence needs. */
export interface Finding<Kind extends string = FactKind> extends FactDetails {
  readonly kind: Kind;
}

export interface Sentences {
  /** What was observed, or what was missing. */
  readonly message: string;
  readonly remedy?: string | undefined;
  /** Notes that have the same topic differ only in their figures, so a report of several variants prints only one. */
  readonly topic?: string | undefined;
}

/** A rule that can make a result inconclusive must give a remedy. */
export type Wording<Found extends Finding<string>> = Sentences &
  ([Found['kind'] & InconclusiveKind] extends [never] ? unknown : { readonly remedy: string });

export interface WordingContext {
  readonly scenario: Scenario;
  /** Names the runs that have a finding. They are seeds, except in a search for crash points. */
  readonly whichRuns: typeof whichSeeds;
}

/** The state of one rule in one sweep. */
export interface Tally<Found, Input = Totals> {
  /** Receives each run in seed order. It may keep sums and examples, but memory must not grow with the number of runs. */
  add?(run: RunResult): void;
  /** Must not change the state, because a sweep can be finished more than once. */
  readonly finish: (totals: Input) => readonly Found[];
}

/** A rule that a hunt also applies takes a narrower `Input`, which a hunt can supply. */
export interface Rule<Found extends Finding<string>, Input = Totals> {
  /** The kinds that this rule adds to those of `core/verdicts/table.ts`. */
  readonly kinds?: Readonly<Record<string, Row>>;
  /** True if other seeds cannot undo a finding, which is then as severe in a shard as in the whole sweep. */
  readonly isFinal?: true;
  start(scenario: Scenario): Tally<Found, Input>;
  word(finding: Found, context: WordingContext): Wording<Found>;
}

export type AnyRule<Input = Totals> = Rule<Finding<string>, Input>;
