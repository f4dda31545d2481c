import { hasNoOrder } from './explanation/has-no-order.ts';
import type { ObjectHistory } from './object-history.ts';
import { DepthFirst } from './search/depth-first.ts';
import { STATES_KEPT } from './search/search.ts';
import { SearchPortfolio } from './search/search-portfolio.ts';
import { ILLEGAL, type Transitions } from './transitions.ts';

/**
 * The step budget for finding the first linearization. The budget grows with the length of the history, so that a long
 * history can still be traversed.
 */
const BUDGET = 500_000;
const STEPS_OF_ENTRY = 20;
/** The step budget for finding further linearizations, which usually differ from the first only near the end. */
const BUDGET_OF_OTHERS = 20_000;

/** The maximum number of final states to enumerate for one linearization. */
const MOST_REACHED = 64;

/**
 * Returns the candidates that are possible final states of the object. The search tries linearizations until its step
 * budget runs out, so it may miss some states; `mayBeMore` is then true.
 */
export function statesAtEnd(
  history: ObjectHistory,
  transitions: Transitions,
  candidates: readonly number[],
): { readonly states: readonly number[]; readonly mayBeMore: boolean } {
  const shown = new Set<number>();
  const states = () => candidates.filter((state) => shown.has(state));
  const search = new DepthFirst(history, transitions);
  let budget = BUDGET + STEPS_OF_ENTRY * history.entries.length;
  let verdict = search.run(budget);
  while (verdict === 'linearizable' && states().length < candidates.length) {
    if (shown.size === 0) budget = search.steps + BUDGET_OF_OTHERS;
    for (const state of statesAfter(search.order(), history, transitions)) shown.add(state);
    search.reject();
    verdict = search.run(budget);
  }
  return { states: states(), mayBeMore: verdict === 'running' && states().length < candidates.length };
}

/** Returns the states that the object can be in at the end of a history, based on the first order found. */
export function statesAfterOne(history: ObjectHistory, transitions: Transitions, apart: Transitions): number[] {
  const portfolio = new SearchPortfolio(history, transitions, true);
  const order = hasNoOrder(portfolio, BUDGET + STEPS_OF_ENTRY * history.entries.length) ? null : portfolio.order();
  return order === null ? [] : [...statesAfter(order, history, apart)].slice(0, STATES_KEPT);
}

/**
 * Returns the state that results from a linearization, plus the states that the unused crashed operations can reach
 * from there.
 */
function statesAfter(order: readonly number[], history: ObjectHistory, transitions: Transitions): Iterable<number> {
  const { kind, operations } = history;
  let last = transitions.initial;
  const isUsed = new Uint8Array(operations);
  for (const operation of order) {
    last = transitions.step(last, kind[operation]!);
    // The order may rest on a shortcut that does not hold for a user's model.
    if (last === ILLEGAL) return [];
    isUsed[operation] = 1;
  }
  const over = Array.from(kind.keys()).filter((operation) => isUsed[operation] === 0);
  const reached = new Map<number, readonly number[]>([[last, []]]);
  for (const [state, taken] of reached) {
    for (const operation of over) {
      const next = taken.includes(operation) ? ILLEGAL : transitions.step(state, kind[operation]!);
      if (next !== ILLEGAL && !reached.has(next) && reached.size < MOST_REACHED)
        reached.set(next, [...taken, operation]);
    }
  }
  return reached.keys();
}
