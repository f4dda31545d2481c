import type { Interruptible } from '../../../core/runner/turns.ts';
import { missedOutcome } from '../errors.ts';
import { opaqueConstruct, type Progress, withMain } from './progress.ts';
import { newSearch, type Setup } from './setup.ts';

/** The number of states to cross-check. The higher limit applies if the protocol may have hidden state. */
const CROSS_CHECK_STATES = { plain: 500, opaque: 5000 };

/**
 * Repeats the search of a custom protocol by re-execution. For a small protocol, the result then no longer depends on
 * snapshots being accurate.
 * @throws Divergence
 */
export function* crossCheck(setup: Setup, before: Progress): Interruptible<Progress> {
  const { main } = before;
  const repeated = newSearch(setup, 're-execution', main.level);
  const mostStates = CROSS_CHECK_STATES[opaqueConstruct(setup, before) === null ? 'plain' : 'opaque'];
  const isDone = yield* repeated.runUpTo(mostStates);
  const { search, monitor, runner } = repeated;
  const missed = search.outcomes.keys().find((outcome) => !main.search.outcomes.has(outcome));
  if (missed !== undefined) throw missedOutcome(missed);
  if (search.finding !== null) return { ...withMain(before, repeated), fallback: { kind: 'missed-run' } };
  const progress = {
    ...before,
    isCrossChecked: isDone && monitor.undecided.size === 0 && (search.isComplete || !main.search.isComplete),
    sampled: [...before.sampled, ...runner.outcomes.sampled],
    undecided: [...before.undecided, ...monitor.undecided],
  };
  // If all of a protocol's state is hidden from snapshots, the search sees only a single state.
  return isDone && main.search.states === 1 ? withMain(progress, repeated) : progress;
}
