import type { Operation } from '../../core/models/model.ts';
import type { ServerView } from '../../core/protocol/examples.ts';
import type { Verdict } from '../../core/runner/scenario-result.ts';
import type { Schedule } from '../../core/runner/steps/schedule.ts';
import type { ExplorePlan } from '../../core/scenario/scenario.ts';
import type { UncheckedProperty } from '../../core/verdicts/unchecked.ts';
import type { PlayedRun } from './replay/play.ts';
import type { Finding } from './search/search.ts';
import type { Question } from './search/search-goal.ts';

/** The number of states and the depth that a search has reached so far. */
export interface Standing {
  readonly states: number;
  /** The depth in deviations or steps. */
  readonly depth: number;
}

/** The search coverage that was achieved for a subset of the possible runs. */
export interface PartCovered {
  /** The condition that defines the subset. */
  readonly runs: string;
  readonly covered: number;
  readonly isComplete: boolean;
}

/** The coverage of an exploration. */
export interface Coverage {
  readonly states: number;
  /**
   * True if the search visited every state that is reachable within the budgets. A complete search is a proof only if
   * `unchecked` and `assumptions` are empty.
   */
  readonly isComplete: boolean;
  /**
   * The search tried all runs with up to this many deviations (or steps). The value is -1 if the search did not even
   * finish depth 0.
   */
  readonly covered: number;
  /** The largest subset of runs that was searched to a greater depth than `covered`, or null if there is none. */
  readonly part: PartCovered | null;
  /** The commands that a single client completed in turn before the main search, and the coverage of those runs. */
  readonly inTurn?: Omit<PartCovered, 'runs'> & { readonly commands: readonly Operation[] };
  /** The timers that were set but never fired, because their budget was zero. */
  readonly idleTimers: readonly string[];
  /** The features that the scenario or the code depends on but that the search did not check, each with a reason. */
  readonly unchecked: readonly string[];
  /** The usual checks that the search did not make. They do not change the verdict. */
  readonly account?: readonly UncheckedProperty[];
  /** Probable errors in the user's properties, which do not change the verdict. */
  readonly warnings?: readonly string[];
  /** The assumptions that the result relies on, in addition to the budgets. */
  readonly assumptions: readonly string[];
  /** The reason why the search switched from snapshots to re-execution, or null if it did not switch. */
  readonly fallback: string | null;
  /** How many sampled paths were replayed on fresh nodes. */
  readonly replayed: number;
  /** The number of steps that random walks took, if they were requested. */
  readonly walked?: number;
  /** True if clients sent requests but no operation completed in any run. */
  readonly isUnanswered: boolean;
}

/** A run that the search found and the engine reproduced. */
export interface FoundRun {
  readonly finding: Finding;
  readonly schedule: Schedule;
  readonly played: PlayedRun;
  /** The number of deviations in the run, or null if the search did not count them. */
  readonly deviations: number | null;
}

/** An outcome, and a run that the engine has played to it. */
export interface Outcome {
  readonly outcome: string;
  readonly schedule: Schedule;
  /** The path of the file that holds the schedule, or null if none was written. */
  readonly artifact: string | null;
}

/** The result of a search for outcomes. */
export interface SearchedOutcomes {
  readonly possible: readonly (Outcome &
    Pick<FoundRun, 'played'> & {
      /** True if the run needs a lost or late message, and the protocol assumes that there are none. */
      readonly isUntimely: boolean;
    })[];
  /** The outcomes that were not found. They are impossible within the budgets only if the answer is complete. */
  readonly others: readonly string[];
  readonly isComplete: boolean;
  /** True if paths ended at outcomes. The others are then ruled out only as the first outcome. */
  readonly hasStoppedPaths: boolean;
}

export interface ExplorationResult {
  readonly searched?: SearchedOutcomes | undefined;
  /** The servers after `given` and `steps`, where the search begins. */
  readonly start?: readonly ServerView[] | undefined;
  /** The ends of each link that `steps` leave cut. */
  readonly cuts?: readonly (readonly string[])[] | undefined;
  readonly question: Question;
  readonly plan: ExplorePlan;
  readonly coverage: Coverage;
  readonly found: FoundRun | null;
  /** A property that was violated during the search, but not when the engine replayed the run. */
  readonly unconfirmed: string | null;
  readonly verdict: Verdict;
}
