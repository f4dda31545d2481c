import type { Model } from '../../../models/model.ts';
import { inheritsHints, isBuiltIn } from '../../../models/origin.ts';
import { isOutcomeOf, type Kind } from '../kinds.ts';
import type { SearchedModel } from '../transitions.ts';
import { exactHash } from './exact-hash.ts';
import { effectOf, notingChangesByReads, refusingMutation } from './guard.ts';
import { HiddenState } from './hidden-state.ts';
import { ModelError } from './model-error.ts';

/** One search for an order of the operations. */
export interface Attempt {
  readonly outcome: 'found' | 'none' | 'unknown';
  readonly steps: number;
  /** The order that was found for each object, or null if an order did not fit in memory. */
  orders(): readonly (readonly Kind[])[] | null;
}

export interface Conclusion<Result> {
  /** The search that decides the verdict. */
  readonly attempt: Result;
  /** The search with shortcuts, if `attempt` has confirmed its failure. */
  readonly confirmed: Result | null;
  /** The steps of all searches. */
  readonly steps: number;
  /** The text to append to the description of a failure. It is usually empty. */
  readonly caveat: string;
}

/** The fraction of the budget that is available for doubting a failure, beyond the steps that it took to find. */
const SHARE_FOR_DOUBT = 0.1;

const UNCONFIRMED = "; this assumes that the order of a state's fields does not matter, and that any search hints hold";

/**
 * Searches so that no shortcut decides the verdict on a user's model. The shortcuts are the model's hints, and treating
 * states as equal whatever the order of their fields. They are tried first, because long histories need them. An order
 * counts only if `apply` confirms it, and a failure is searched again without them.
 *
 * @param passesControl whether the shortcuts accept a history that is known to be correct (see `controlHistory`)
 * @throws ModelError if the model cannot be searched
 */
export function confirmedSearch<Result extends Attempt>(
  model: Model,
  budget: number,
  search: (model: SearchedModel, budget: number, isRepeated: boolean) => Result,
  passesControl: (model: SearchedModel) => boolean,
): Conclusion<Result> {
  let steps = 0;
  const run = (searched: SearchedModel, limit = budget) => {
    const attempt = search(searched, Math.min(limit, budget - steps), steps > 0);
    steps += attempt.steps;
    return attempt;
  };
  const conclude = (attempt: Result, caveat = '', confirmed: Result | null = null) => ({
    attempt,
    confirmed,
    steps,
    caveat,
  });
  if (isBuiltIn(model)) return conclude(run(model));

  const guarded = refusingMutation(model);
  const isDerived = inheritsHints(model);
  let failure: Result | null = null;
  for (const hinted of withFewerShortcuts(guarded)) {
    try {
      const quick = run(hinted);
      if (quick.outcome === 'found' && quick.orders()?.every((order) => confirms(model, guarded, order)))
        return conclude(quick);
      if (quick.outcome === 'unknown' && !isDerived) return conclude(quick);
      if (quick.outcome === 'none' && (!isDerived || passesControl(hinted))) {
        failure = quick;
        break;
      }
    } catch (error) {
      // An inherited hint may not understand the model's states. An error of `apply` recurs below.
      if (!isDerived || error instanceof ModelError) throw error;
    }
  }
  // A long log, or a set that is kept in an object, has too many orders to wait for the exact search.
  const limit = failure === null ? budget : steps + Math.ceil(budget * SHARE_FOR_DOUBT);
  const changingReads = new Set<string>();
  const hidden = new HiddenState(guarded);
  let exact = run(withoutShortcuts(notingChangesByReads(hidden.model, changingReads)), limit);
  // A search tries only one position for a read, which is enough only if reads change nothing.
  if (changingReads.size > 0) exact = run({ ...withoutShortcuts(guarded), $mayReadsChange: true }, limit);
  const hasHiddenState =
    exact.outcome === 'found' ? exact.orders()?.some((order) => !confirms(model, guarded, order)) : hidden.isEvident;
  if (hasHiddenState) throw hiddenStateIn(model);
  const caveat = [...changingReads].map(notReadOnly).join('');
  if (exact.outcome === 'unknown' && failure !== null) return conclude(failure, caveat || UNCONFIRMED);
  return conclude(exact, caveat, exact.outcome === 'none' && caveat === '' ? failure : null);
}

/** The exact search has taken two states as equal that `apply` distinguishes. */
function hiddenStateIn({ name }: Model): ModelError {
  return new ModelError(
    `The model '${name}' gives different results in states that look equal. Keep all of its state in ordinary fields.`,
  );
}

/** Even the exact search omits a read that has no result. */
function notReadOnly(f: string): string {
  return `; '${f}' is \`readOnly\` but returns another state, and this assumes that the change does not matter`;
}

/** The search of a long `collection` never calls `apply`, so it misses a rule such as a queue's capacity. */
function withFewerShortcuts(model: Model): readonly Model[] {
  const { collection, ...rest } = model;
  return collection === undefined ? [model] : [model, rest];
}

function withoutShortcuts(model: Model): SearchedModel {
  const { growth, collection, firstInFirstOut, ...rest } = model;
  const operations = Object.entries(model.operations).map(([f, each]) => [f, { ...each, overwrites: false }]);
  return { ...rest, operations: Object.fromEntries(operations), $hashOfState: exactHash };
}

function confirms(model: Model, guarded: Model, order: readonly Kind[]): boolean {
  let state = model.initial;
  for (const kind of order) {
    // The guard is slow for large states, and here only the initial state is used more than once.
    const effect = effectOf(state === model.initial ? guarded : model, state, kind.operation);
    if (!isOutcomeOf(kind, effect)) return false;
    state = effect.state;
  }
  return true;
}
