import type { Interruptible } from '../../../core/runner/turns.ts';
import { Observers } from '../properties/property-listeners.ts';
import type { ExplorationResult, PartCovered } from '../result.ts';
import type { BoundedSearch } from '../search/bounded-search.ts';
import type { Finding } from '../search/search.ts';
import { newSearch, type Setup } from './setup.ts';

/**
 * One stage of an exploration. It returns a new `Progress`, and leaves the one that it was given as it is. The caller
 * may stop a pass at any `yield`, so a pass hands to `keep` whatever must count even then.
 */
export type Pass = (setup: Setup, progress: Progress, keep: (interim: Progress) => void) => Interruptible<Progress>;

/** What the passes have established so far. Only the searches in it change, as their tables of states grow. */
export interface Progress extends Pick<ExplorationResult, 'start' | 'cuts'> {
  /** The search that the result describes. */
  readonly main: BoundedSearch;
  /** The observers of the first search. Unlike re-execution, they record which callbacks the handlers trigger. */
  readonly firstObservers: Observers;
  /** A violation that the engine detected in a worked example, or while replaying a sampled path. */
  readonly engineFinding: Finding | null;
  /**
   * A violation that was found on a sampled path at a depth that the search has not reached yet. This violation is
   * reported only if the search finds no shorter counterexample.
   */
  readonly deeperFinding: Finding | null;
  /** The best coverage among the finished levels whose budgets are smaller than those of the plan. */
  readonly part: PartCovered | null;
  /** The outcomes that need no lost or late message. Null unless a search with timely messages has completed. */
  readonly timelyOutcomes: readonly string[] | null;
  /** How many sampled paths were replayed on fresh nodes. */
  readonly replayed: number;
  /** True if no states have been searched since the last full validation. */
  readonly isValidated: boolean;
  /** True if re-execution covered the same runs as the snapshot search. */
  readonly isCrossChecked: boolean;
  /** True if a search that keeps the order of maps and sets covered the same runs. */
  readonly isOrderChecked: boolean;
  /** The handlers for which a search other than `main` tried only a sample of the random outcomes. */
  readonly sampled: readonly string[];
  /** The properties that a repetition of `main` could not check, each with its reason. */
  readonly undecided: readonly (readonly [property: string, why: string])[];
  readonly fallback: Fallback | null;
}

/** The reason why the result comes from re-execution instead of snapshots. */
export type Fallback =
  | { readonly kind: 'missed-run' }
  | { readonly kind: 'divergence' | 'exception'; readonly message: string; readonly opaque: string | null };

export function initialProgress(setup: Setup): Progress {
  const main = newSearch(setup, 'snapshots', setup.levels[0]!);
  return {
    main,
    firstObservers: main.monitor as Observers,
    engineFinding: null,
    deeperFinding: null,
    part: null,
    timelyOutcomes: null,
    replayed: 0,
    isValidated: true,
    isCrossChecked: false,
    isOrderChecked: false,
    sampled: [],
    undecided: [],
    fallback: null,
  };
}

/** Makes the result describe another search. */
export function withMain(progress: Progress, main: BoundedSearch): Progress {
  return { ...progress, main, undecided: [] };
}

export function findingOf({ main, engineFinding }: Progress): Finding | null {
  return main.search.finding ?? engineFinding;
}

/** Returns the best coverage within budgets that are smaller than those of the plan, including the current level. */
export function bestPart({ main, part }: Progress): PartCovered | null {
  const { runs } = main.level;
  const { covered, isComplete } = main.search;
  const isBetter = isComplete || covered > (part?.covered ?? -1);
  return runs !== null && isBetter ? { runs, covered, isComplete } : part;
}

/** Describes a construct in the user's code that may hold state that snapshots do not capture, if one was found. */
export function opaqueConstruct({ plan: { builtIn } }: Setup, { main: { runner, monitor } }: Progress): string | null {
  if (builtIn?.nodes === 'all' || !(monitor instanceof Observers)) return null;
  return runner.opaque ?? monitor.opaqueExcept(builtIn?.properties ?? []);
}
