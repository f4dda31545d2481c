/** Distinguishes the built-in models, whose shortcuts are tested, from those that users write or derive. */

import type { Json, Model } from './model.ts';

/** The built-in models, by their `apply`. A flag would not do, because a derived model would copy it. */
const originals = new WeakMap<object, { readonly model: Model; readonly readsKey: boolean }>();
/** The members of built-in models that a derived model may copy. */
const members = new WeakSet<object>();

const METHODS = ['apply', 'observed', 'problemWith'] as const;

/** Registers a built-in model. */
export function builtIn<State extends Json>(model: Model<NoInfer<State>>, { readsKey = false } = {}): Model<State> {
  originals.set(model.apply, { model, readsKey });
  for (const member of [model.observed, ...hintsOf(model)]) if (member !== undefined) members.add(member);
  return model;
}

/** A copy of a built-in model counts too, unless it changes what the operations do or return. */
export function isBuiltIn({ apply, operations, observed }: Model): boolean {
  const original = originals.get(apply)?.model;
  return original !== undefined && original.operations === operations && original.observed === observed;
}

/** Whether `apply` is known not to read the operation's key. */
export function ignoresKeys({ apply }: Model): boolean {
  return originals.get(apply)?.readsKey === false;
}

/** Whether a model has copied search hints from a built-in one. They need not hold for its own `apply`. */
export function inheritsHints(model: Model): boolean {
  return hintsOf(model).some((hint) => hint !== undefined && members.has(hint));
}

export function hasOwnObserved({ observed }: Model): boolean {
  return observed !== undefined && !members.has(observed);
}

/** Copies a model with some changes. Unlike a spread, it keeps the methods and getters of a class. */
export function modelWith(model: Model, changes: Partial<Model>): Model {
  const { name, about, initial, operations, perKey } = model;
  const ofClass = METHODS.filter((method) => !Object.hasOwn(model, method));
  const methods = Object.fromEntries(ofClass.map((method) => [method, model[method]?.bind(model)]));
  return { ...model, name, about, initial, operations, perKey, ...methods, ...changes };
}

function hintsOf({ growth, firstInFirstOut, operations }: Model): readonly (object | undefined)[] {
  return [growth, firstInFirstOut, ...Object.values(operations).filter(({ overwrites }) => overwrites)];
}
