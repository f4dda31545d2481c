import type { Effect, Json, Model, Operation } from '../../../models/model.ts';
import { modelWith } from '../../../models/origin.ts';
import { exactHash } from './exact-hash.ts';
import { ModelError } from './model-error.ts';

/** The initial states that `apply` has modified. A later history would start from the wrong state. */
const spoilt = new WeakMap<object, ModelError>();

/** Applies an operation as a replica does: a refused one leaves the state as it was. */
export function effectOf(model: Model, state: Json, operation: Operation): Effect<Json> {
  const effect = model.apply(state, operation);
  // JavaScript may omit `ok`, or compute it with `&&`.
  const ok = Boolean(effect.ok) || !Object.hasOwn(effect, 'ok');
  // A read may also omit the state.
  const isKept = !ok || (model.operations[operation.f]!.readOnly && !('state' in effect));
  return { state: isKept ? state : effect.state, ok, value: effect.value ?? null };
}

/**
 * A search returns to earlier states, so a modified state could produce any verdict. Freezing would not reveal a change
 * to a Map, nor any change outside strict mode.
 */
export function refusingMutation(model: Model): Model {
  const initial: object = Object(model.initial);
  if (spoilt.has(initial)) throw spoilt.get(initial);
  const initialHash = exactHash(model.initial);
  const hashes = new WeakMap<object, number>();
  return modelWith(model, {
    apply(state, operation) {
      if (typeof state !== 'object' || state === null) return effectOf(model, state, operation);
      if (!hashes.has(state)) hashes.set(state, exactHash(state));
      const effect = effectOf(model, state, operation);
      if (exactHash(state) === hashes.get(state)) return effect;
      const error = mutationIn(model, `its state in '${operation.f}'`);
      if (exactHash(model.initial) !== initialHash) spoilt.set(initial, error);
      throw error;
    },
  });
}

export function mutationIn({ name }: Model, what: string): ModelError {
  return new ModelError(`The model '${name}' modifies ${what}. Return a new state from \`apply\` instead.`);
}

/** Adds to `found` the name of each `readOnly` operation that returns another state. */
export function notingChangesByReads(model: Model, found: Set<string>): Model {
  return modelWith(model, {
    apply(state, operation) {
      const effect = model.apply(state, operation);
      const mayHaveChanged = model.operations[operation.f]!.readOnly && effect.state !== state;
      if (mayHaveChanged && exactHash(effect.state) !== exactHash(state)) found.add(operation.f);
      return effect;
    },
  });
}
