import { isInformative } from '../histories/outcomes.ts';
import { valueTextOrEmpty } from '../models/exact-json.ts';
import type { Json, Model, Operation } from '../models/model.ts';
import { hasOwnObserved, isBuiltIn, modelWith } from '../models/origin.ts';
import type { History, HistoryEvent } from '../workloads/history.ts';
import { readingOf } from './linearizability/object-history.ts';
import { mutationIn } from './linearizability/user-models/guard.ts';

export interface IgnoredResult {
  /** The index of the operation's first response. */
  readonly event: number;
  readonly message: string;
}

/**
 * Returns a model that also compares the results of a user's updates, for each operation that has a result both in the
 * model and in the history. A model with an `observed` of its own says itself what to compare.
 */
export function comparingResults(model: Model, history: History): Model {
  if (isBuiltIn(model) || hasOwnObserved(model)) return model;
  const compared = updatesWithResults(model, history);
  if (compared.size === 0) return model;
  const observed = (f: string, value: Json) =>
    compared.has(f) ? value : readingOf(model, f, model.operations[f]?.readOnly === true, value);
  return modelWith(model, { observed });
}

/** Applies the successful updates in the order of their responses, only to see which ones the model gives a result. */
function updatesWithResults(model: Model, history: History): ReadonlySet<string> {
  const updates = [...successfulUpdates(model, history)];
  const isIgnored = ({ operation: { f, value }, result }: Update) =>
    isInformative(result, value) && readingOf(model, f, false, result as Json) === undefined;
  const recorded = new Set(updates.filter(isIgnored).map(({ operation }) => operation.f));
  if (recorded.size === 0) return recorded;
  const initial = valueTextOrEmpty(model.initial);
  const states = new Map<string, Json>();
  const computed = new Set<string>();
  for (const { operation } of updates) {
    const object = model.perKey ? operation.key : '';
    const effect = attempted(model, states.has(object) ? states.get(object)! : model.initial, operation);
    if (effect === null || effect.ok === false) continue;
    states.set(object, effect.state);
    if (recorded.has(operation.f) && isInformative(effect.value, operation.value)) computed.add(operation.f);
  }
  if (valueTextOrEmpty(model.initial) !== initial) throw mutationIn(model, 'its initial state');
  return computed;
}

interface Update {
  readonly operation: Operation;
  readonly result: unknown;
}

function* successfulUpdates({ operations }: Model, history: History): Generator<Update> {
  const calls = new Map<number, HistoryEvent>();
  for (let index = 0; index < history.length; index++) {
    const event = history.at(index)!;
    if (event.type === 'invoke') calls.set(event.process, event);
    const call = event.type === 'ok' ? calls.get(event.process) : undefined;
    if (call === undefined || operations[call.f]?.readOnly !== false) continue;
    yield { operation: { f: call.f, key: call.key, value: (call.value ?? null) as Json }, result: event.value };
  }
}

/** Returns null for an exception, which the search reports with its place. */
function attempted(model: Model, state: Json, operation: Operation): ReturnType<Model['apply']> | null {
  try {
    return model.apply(state, operation) ?? null;
  } catch {
    return null;
  }
}

/** Finds the operations of a user's model that have results, none of which is ever compared. */
export class IgnoredResults {
  /** Check the history with this model. It notes what `apply` returns, because a history may hold only nulls. */
  readonly model: Model;
  /** A result that `apply` has given for each operation. */
  private readonly computed = new Map<string, Json>();

  constructor(model: Model) {
    const apply: Model['apply'] = (state, operation) => {
      const effect = model.apply(state, operation);
      if (effect.ok !== false && isInformative(effect.value, operation.value))
        this.computed.set(operation.f, effect.value);
      return effect;
    };
    this.model = isBuiltIn(model) ? model : modelWith(model, { apply });
  }

  in(history: History): readonly IgnoredResult[] {
    const { model } = this;
    if (isBuiltIn(model)) return [];
    const asked = new Map<number, unknown>();
    const compared = new Set<string>();
    const ignored = new Map<string, number>();
    for (let event = 0; event < history.length; event++) {
      const { process, type, f, value } = history.at(event)!;
      if (type === 'invoke') asked.set(process, value);
      if (type !== 'ok' || value === undefined || compared.has(f) || !Object.hasOwn(model.operations, f)) continue;
      const { readOnly } = model.operations[f]!;
      if (readingOf(model, f, readOnly, value as Json) !== undefined) compared.add(f);
      // The user's `observed` may drop a result that the model does not compute, such as a revision.
      const isUnexpected = !hasOwnObserved(model) && isInformative(value, asked.get(process));
      if (!ignored.has(f) && (readOnly || this.dropsComputed(f) || isUnexpected)) ignored.set(f, event);
    }
    return [...ignored].filter(([f]) => !compared.has(f)).map(([f, event]) => ({ event, message: this.messageFor(f) }));
  }

  /** An inherited `observed` may compare a write's result whenever it is recorded, as with the token of a lock. */
  private dropsComputed(f: string): boolean {
    const result = this.computed.get(f);
    if (result === undefined) return false;
    return hasOwnObserved(this.model) || readingOf(this.model, f, false, result) === undefined;
  }

  private messageFor(f: string): string {
    const { name, operations } = this.model;
    const remedy = `To check them, give the model '${name}' an \`observed(f, value)\` that returns them.`;
    const mayLackResults = !operations[f]!.readOnly && this.computed.has(f);
    const alternative = mayLackResults
      ? ' If the history does not record them, let `apply` return `value: null` instead.'
      : '';
    return `The results of '${f}' were ignored. ${remedy}${alternative}`;
  }
}
