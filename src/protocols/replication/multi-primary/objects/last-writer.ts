import type { Json, Model } from '../../../../core/models/model.ts';
import { compareUpdates, type ObjectType, type Update } from './object-type.ts';

/** The winning write, or null before the first write. */
type Written = (Omit<Update, 'operation'> & { readonly value: Json }) | null;

/** A last-writer-wins register: the write with the highest timestamp wins (Shapiro et al. 2011). */
export function lastWriter(model: Model): ObjectType<Written> {
  const value = (written: Written) => (written === null ? model.initial : written.value);
  return {
    empty: null,
    update({ content }, { operation, ...update }) {
      return later(content, { ...update, value: model.apply(value(content), operation).state });
    },
    merge: (one, other) => later(one.content, other.content),
    value,
  };
}

function later(one: Written, other: Written): Written {
  if (one === null || other === null) return one ?? other;
  return compareUpdates(one, other) > 0 ? one : other;
}
