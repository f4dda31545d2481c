import { equalJson } from '../models/json.js';
import type { Json, Model } from '../models/model.js';
import { hasOwnObserved, isBuiltIn, modelWith } from '../models/origin.js';
import type { History } from '../workloads/history.js';
import { outcomeNamed } from './histories/outcomes.js';
import { readingOf } from './linearizability/object-history.js';

export interface IgnoredResult {
  /** The index of the operation's first response. */
  readonly event: number;
  readonly message: string;
}

/** Whether a write's result is more than an acknowledgement or an echo of its argument. */
export function isInformative(result: unknown, argument: unknown): boolean {
  if (result == null || result === '' || result === argument) return false;
  return outcomeNamed(result) !== 'ok' && !equalJson(result as Json, (argument ?? null) as Json);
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
