import { isArray } from '../../models/json.ts';
import type { Json, Model } from '../../models/model.ts';
import { isBuiltIn } from '../../models/origin.ts';
import type { History } from '../../workloads/history.ts';
import { readingOf, refuseUnknown } from '../linearizability/object-history.ts';
import { pairOperations } from '../linearizability/pairing.ts';
import type { ConditionOptions } from './condition.ts';

/** An operation that took effect or may have taken effect. */
export interface ClientOperation {
  readonly process: number;
  readonly f: string;
  /** The key, or '' if keys are not independent objects. */
  readonly key: string;
  /** The key that the client gave, which `apply` may read even if there is only one object. */
  readonly askedKey: string;
  readonly asked: Json;
  readonly readOnly: boolean;
  /**
   * True if the operation ended with `ok`. Any other operation may have taken effect at any time after its invocation,
   * or not at all.
   */
  readonly ok: boolean;
  /** True if the operation ended with `fail`, meaning that the object rejected it. */
  readonly refused: boolean;
  /** The result, normalized to the model's form, or undefined if it is unknown. */
  readonly returned: Json | undefined;
  /** The result as the client recorded it. */
  readonly raw: Json | undefined;
  /** The index of the `invoke` event. */
  readonly call: number;
  /** The index of the completion event, or the length of the history if there is none. */
  readonly end: number;
}

/**
 * Yields the operations of a history in invocation order. Failed operations are skipped because they had no effect,
 * except that failed writes are kept if `refusals` is `observed`.
 *
 * @throws MalformedHistory if the history is not well formed for this model
 */
export function* operationsOf(
  history: History,
  model: Model,
  { perKey = model.perKey }: ConditionOptions,
  refusals: ConditionOptions['refusals'] = 'dropped',
): Generator<ClientOperation, void, undefined> {
  const { operations, call, completion } = pairOperations(history);
  for (let number = 0; number < operations; number++) {
    const asked = history.at(call[number]!)!;
    refuseUnknown(model, asked, call[number]!);
    const end = completion[number]! < 0 ? null : history.at(completion[number]!)!;
    const { readOnly } = model.operations[asked.f]!;
    const refused = end?.type === 'fail';
    if (refused && (readOnly || refusals === 'dropped')) continue;
    const ok = end?.type === 'ok';
    const raw = ok ? (end.value as Json | undefined) : undefined;
    yield {
      process: asked.process,
      f: asked.f,
      key: perKey ? asked.key : '',
      askedKey: asked.key,
      asked: (asked.value ?? null) as Json,
      readOnly,
      ok,
      refused,
      returned: raw === undefined ? undefined : readingOf(model, asked.f, readOnly, raw),
      raw,
      call: call[number]!,
      end: end === null ? history.length : completion[number]!,
    };
  }
}

/** Groups the operations by key, with keys in order of first use. */
export function operationsByKey(
  history: History,
  model: Model,
  options: ConditionOptions,
): ReadonlyMap<string, readonly ClientOperation[]> {
  return Map.groupBy(operationsOf(history, model, options), ({ key }) => key);
}

/**
 * Puts the updates that would produce the initial value of a counter or a collection before the operations on it.
 * These updates have no events, so their indexes are negative.
 */
export function withInitialUpdates(operations: readonly ClientOperation[], model: Model): readonly ClientOperation[] {
  // The state of a user's model can have any form.
  if (!isBuiltIn(model)) return operations;
  const initial = model.initial as Json;
  const amounts = typeof initial === 'number' ? [initial] : [];
  const f = Object.keys(model.operations).find((name) => !model.operations[name]!.readOnly)!;
  const outcome = { readOnly: false, ok: true, refused: false, returned: undefined, raw: undefined, call: -2, end: -1 };
  const updates = (isArray(initial) ? initial : amounts).map((asked) => ({ ...operations[0]!, ...outcome, f, asked }));
  return [...updates, ...operations];
}

/** Returns ` of x` for key x, or an empty string if there is only one object. */
export function ofKey(key: string): string {
  return key === '' ? '' : ` of ${key}`;
}
