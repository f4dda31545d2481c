import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { BoundedSearch } from '../search/bounded-search.ts';
import { type Progress, withMain } from './progress.ts';
import { newSearch, type Setup } from './setup.ts';

/** The number of states to search from each alternative initial state. */
const START_STATES = 10_000;

/** Runs a short search from each alternative initial state that random draws in `onStart` can produce. */
export function* searchOtherStarts(
  setup: Setup,
  before: Progress,
  keep: (interim: Progress) => void,
): Interruptible<Progress> {
  const starts = otherStarts(before.main);
  if (starts.length === 0) return before;
  const progress = { ...before, sampled: [...before.sampled, 'onStart'] };
  keep(progress);
  for (const startDraws of starts) {
    const other = newSearch(setup, 'snapshots', setup.levels.at(-1)!, { startDraws });
    yield* other.runUpTo(START_STATES);
    if (other.search.finding !== null) return withMain(progress, other);
  }
  return progress;
}

/** Lists the start in which all servers draw their last outcome, and those in which only one server differs. */
function otherStarts({ runner, monitor }: BoundedSearch): readonly Schedule['startDraws'][] {
  monitor.start();
  const outcomes = runner.simulation.servers.map((node) => runner.startOutcomes(node));
  if (monitor.finding !== null || outcomes.every(({ length }) => length === 1)) return [];
  const oneDiffers = outcomes.flatMap((each, node) =>
    each.slice(1).map((draws) => outcomes.map((_, at) => (at === node ? draws : []))),
  );
  return [outcomes.map((each) => each.at(-1)!), ...oneDiffers];
}
