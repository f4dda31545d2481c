import type { Model, Operation } from '../../../models/model.ts';
import { ignoresKeys, isBuiltIn, modelWith } from '../../../models/origin.ts';
import { ModelError } from './model-error.ts';

/**
 * A search is much smaller if it can treat equal operations on different keys as interchangeable. This function checks
 * in that way until the user's `apply` reads a key, and then starts again.
 */
export function sharingKeys<Result>(model: Model, check: (model: Model, sharesKeys: boolean) => Result): Result {
  if (isBuiltIn(model)) return check(model, ignoresKeys(model));
  let hasReadKey = false;
  const watching = ({ f, key, value }: Operation): Operation => ({
    f,
    get key() {
      hasReadKey = true;
      return key;
    },
    value,
  });
  const watched = new WeakMap<Operation, Operation>();
  const apply: Model['apply'] = (state, operation) => {
    if (hasReadKey) throw new ModelError('The model reads keys.');
    return model.apply(state, watched.getOrInsertComputed(operation, watching));
  };
  try {
    const result = check(modelWith(model, { apply }), true);
    if (!hasReadKey) return result;
  } catch (error) {
    if (!hasReadKey) throw error;
  }
  return check(model, false);
}
