import { equalJson, isArray } from './json.ts';
import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/**
 * One register per key, initially null. `cas` takes `[from, to]` and fails unless the register holds `from` (Herlihy &
 * Wing 1990; compare-and-swap as in Herlihy 1991).
 */
export const register: Model = builtIn({
  name: 'register',
  about: 'One register per key, initially null, with read, write and compare-and-set.',
  initial: null,
  operations: {
    read: { about: 'returns the value', readOnly: true, alsoCalled: ['get'] },
    write: {
      about: 'replaces the value',
      readOnly: false,
      overwrites: true,
      saysNothing: true,
      alsoCalled: ['set', 'put'],
    },
    cas: {
      about: 'takes [from, to]; replaces the value if it is `from` and fails otherwise',
      readOnly: false,
      alsoCalled: ['compare-and-set', 'compare-and-swap'],
    },
  },
  perKey: true,
  apply,
  problemWith(operation) {
    return operation.f === 'cas' && !isPair(operation.value) ? 'cas takes a pair [from, to]' : null;
  },
});

/** The register model under the name that most imported histories use. */
export const casRegister: Model = { ...register, name: 'cas-register' };

function apply(state: Json, operation: Operation): Effect<Json> {
  switch (operation.f) {
    case 'write':
      return { state: operation.value as Json, ok: true, value: null };
    case 'cas': {
      const { 0: from, 1: to } = operation.value as readonly [Json, Json];
      if (!equalJson(state, from)) return { state, ok: false, value: null };
      return { state: to, ok: true, value: null };
    }
    default:
      return { state, ok: true, value: state };
  }
}

function isPair(value: unknown): boolean {
  return isArray(value as Json) && (value as readonly Json[]).length === 2;
}
