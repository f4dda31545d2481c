import { NOTHING, type ObjectHistory } from '../object-history.ts';
import { Frontier } from '../search/frontier.ts';
import { foresees } from '../search/lookahead.ts';
import type { Blocked } from '../search/search.ts';
import { SearchPortfolio } from '../search/search-portfolio.ts';
import { statesAfterOne, statesAtEnd } from '../states-at-end.ts';
import type { Transitions } from '../transitions.ts';
import { hasNoOrder } from './has-no-order.ts';
import { restrict } from './restrict.ts';

/**
 * The step budget of one trial. The budget grows with the length of the history, so that a long history can still be
 * traversed.
 */
const TRIAL_BUDGET = 1_000_000;
const STEPS_OF_ENTRY = 20;
/**
 * The step budget for listing every possible state. The budget is small for two reasons: the states are listed in every
 * failing run while a scenario is shrunk, and a violation message needs only one state.
 */
const LISTING_BUDGET = 50_000;

/**
 * Finds the earliest response that cannot be linearized. A search with lookahead can fail before that response, and an
 * over-approximating search can fail after it. In those cases, the response is found by checking prefixes of the
 * history.
 */
export function locate(lost: FailedSearch): Blocked {
  const { history, transitions, blocked } = lost;
  const isForeseen = foresees(history, transitions);
  if (!blocked.isEarliest) {
    // If any state is reachable just before this response, the response is the earliest violation.
    const found = isForeseen ? null : statesBefore(lost);
    if (found !== null && found.states.length > 0) {
      return { ...blocked, ...found, mayBeMore: blocked.mayBeMore || found.mayBeMore, isEarliest: true };
    }
    const earlier = locateBefore(lost);
    if (earlier !== null) return earlier;
  }
  return isForeseen ? locateBehind(lost) : blocked;
}

/** Looks for an earlier violation that an over-approximating search missed. */
function locateBefore({ history, transitions, blocked }: FailedSearch): Blocked | null {
  const portfolio = new SearchPortfolio(prefix(history, transitions, blocked.entry, NOTHING), transitions, false);
  if (!hasNoOrder(portfolio, TRIAL_BUDGET + STEPS_OF_ENTRY * blocked.entry)) return null;
  const found = locate({ history: portfolio.history, transitions, blocked: portfolio.blocked() });
  // A prefix omits reads that return later, so map the position back to the full history.
  const source = portfolio.history.source[~portfolio.history.entries[found.entry]!]!;
  return { ...found, entry: history.returnAt[history.source.indexOf(source)]! };
}

/**
 * Returns the states that the object could be in just before the failing operation returns, ignoring the effect of that
 * operation.
 */
function statesBefore({ history, transitions, blocked }: FailedSearch) {
  return statesAtEnd(before(history, transitions, blocked.entry), transitions, blocked.states);
}

/** Finds the later response that caused a search with lookahead to fail early. */
function locateBehind({ history, transitions, blocked }: FailedSearch): Blocked {
  const failing = shortestFailing(history, transitions, blocked.entry + 1);
  const { states, mayBeMore } = statesAt(failing - 1, history, transitions) ?? { ...blocked, mayBeMore: true };
  return { entry: failing - 1, states, mayBeMore, isEarliest: true };
}

/** Returns the states that the object could be in just before the earliest response that cannot be linearized. */
function statesAt(entry: number, history: ObjectHistory, transitions: Transitions, budget = TRIAL_BUDGET) {
  const search = new Frontier(prefix(history, transitions, entry + 1, ~history.entries[entry]!), transitions, false);
  return search.runOnce(budget) === 'not-linearizable' ? search.blocked() : null;
}

/**
 * Recomputes the individual states that were possible before the failing response. This is needed if the search merged
 * the states that no read can observe.
 */
export function unmergeStates({ history, transitions, blocked }: FailedSearch): FailedSearch {
  const apart = transitions.apart();
  if (apart === transitions) return { history, transitions, blocked };
  const budget = LISTING_BUDGET + STEPS_OF_ENTRY * blocked.entry;
  const { states, mayBeMore } = statesAt(blocked.entry, history, apart, budget) ?? {
    states: statesAfterOne(before(history, transitions, blocked.entry), transitions, apart),
    mayBeMore: true,
  };
  return { history, transitions: apart, blocked: { ...blocked, states, mayBeMore } };
}

/** The result of a search that found no linearization. */
export interface FailedSearch {
  readonly history: ObjectHistory;
  readonly transitions: Transitions;
  readonly blocked: Blocked;
}

/**
 * Returns the length of the shortest failing prefix. All prefixes shorter than `least` are known to be linearizable.
 */
function shortestFailing(history: ObjectHistory, transitions: Transitions, least: number): number {
  let explained = least - 1;
  let failing = history.entries.length;
  for (let reach = 1; explained + reach < failing; reach *= 2) {
    if (fails(history, transitions, explained + reach)) failing = explained + reach;
    else explained += reach;
  }
  while (failing - explained > 1) {
    const middle = (explained + failing) >> 1;
    if (fails(history, transitions, middle)) failing = middle;
    else explained = middle;
  }
  return failing;
}

function fails(history: ObjectHistory, transitions: Transitions, length: number): boolean {
  return hasNoOrder(
    new SearchPortfolio(prefix(history, transitions, length, NOTHING), transitions, false),
    TRIAL_BUDGET,
  );
}

/** Returns the part of the history that precedes a response, excluding the operation that the response belongs to. */
function before(object: ObjectHistory, { preserves }: Transitions, entry: number): ObjectHistory {
  const without = ~object.entries[entry]!;
  return restrict(object, {
    length: entry,
    free: null,
    freeKind: object.kind,
    preserves,
    without,
    unforeseen: NOTHING,
  });
}

function prefix(object: ObjectHistory, { preserves }: Transitions, length: number, unforeseen: number): ObjectHistory {
  return restrict(object, { length, free: null, freeKind: object.kind, preserves, without: NOTHING, unforeseen });
}
