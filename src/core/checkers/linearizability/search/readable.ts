import type { Json, Model } from '../../../models/model.ts';
import type { Kind } from '../kinds.ts';

/**
 * Returns the set of states that can still grow into the result of some read in the history. A search can merge all
 * other states, because no response distinguishes them until they are overwritten (Nerode 1958). Returns null if some
 * operation depends on the current state, or if the model does not support this.
 */
export function readableStates(model: Model, kinds: readonly Kind[]): { has(state: Json): boolean } | null {
  const { growth, operations } = model;
  if (growth?.originsOf === undefined) return null;
  const isBound = ({ operation, expectation, preserves }: Kind) => {
    if (preserves) return expectation === 'refused';
    return expectation !== 'done' || !(operations[operation.f]!.overwrites === true || growth.grows(operation));
  };
  if (kinds.some(isBound)) return null;
  return growth.originsOf(kinds.filter(({ expectation }) => expectation === 'returned').map((kind) => kind.returned));
}
