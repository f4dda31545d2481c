import type { Interruptible } from '../../../core/runner/turns.ts';
import { Observers } from '../properties/property-listeners.ts';
import { findingOf, type Progress, withMain } from './progress.ts';
import { newSearch, type Setup } from './setup.ts';

/** The number of states to search again with the order of the maps and sets in users' properties. */
const ORDERED_STATES = 20_000;

/** Repeats the search with the order of maps and sets, which the main search ignores because it multiplies the states. */
export function* checkOrder(setup: Setup, before: Progress): Interruptible<Progress> {
  const { main } = before;
  const ordered = newSearch(setup, 'snapshots', main.level, { keepsOrder: true });
  const isDone = yield* ordered.runUpTo(ORDERED_STATES);
  const progress = {
    ...before,
    isOrderChecked: isDone && (ordered.search.isComplete || !main.search.isComplete),
    undecided: [...before.undecided, ...ordered.monitor.undecided],
  };
  return ordered.search.finding === null ? progress : withMain(progress, ordered);
}

/** The properties that may hold only because the search ignored the order of a Map or a Set. */
export function unorderedProperties(progress: Progress): readonly string[] {
  const { main, isCrossChecked, isOrderChecked } = progress;
  const isSettled = findingOf(progress) !== null || isCrossChecked || isOrderChecked;
  return !isSettled && main.monitor instanceof Observers ? main.monitor.unordered : [];
}
