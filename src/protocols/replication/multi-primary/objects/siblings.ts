import { canonicalText, compareJson } from '../../../../core/models/json.ts';
import type { Json, Model } from '../../../../core/models/model.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Held, ObjectType } from './object-type.ts';

interface Sibling {
  readonly node: NodeId;
  readonly number: number;
  readonly value: Json;
}

/**
 * Keeps concurrent values as siblings until a write that has seen them replaces them (DeCandia et al. 2007). Reads
 * combine the siblings into one value.
 */
export function siblings(model: Model): ObjectType<readonly Sibling[]> {
  const value = (content: readonly Sibling[]) => combined(model, content);
  return {
    empty: [],
    update({ content }, { node, number, operation }) {
      return [{ node, number, value: model.apply(value(content), operation).state }];
    },
    merge(one, other) {
      const left = [...survivors(one, other), ...survivors(other, one).filter((each) => !isIn(each, one))];
      return left.sort((a, b) => a.node - b.node || a.number - b.number);
    },
    value,
  };
}

/**
 * Returns the siblings that survive a merge. A sibling survives if the other version also contains it or has never seen
 * it. If the other version has seen a sibling but no longer contains it, the sibling was overwritten.
 */
function survivors({ content }: Held<readonly Sibling[]>, other: Held<readonly Sibling[]>): readonly Sibling[] {
  return content.filter((each) => isIn(each, other) || each.number > (other.vector[each.node] ?? 0));
}

function isIn({ node, number }: Sibling, { content }: Held<readonly Sibling[]>): boolean {
  return content.some((each) => each.node === node && each.number === number);
}

/**
 * Combines sibling values into one value: their union for a cart, their maximum for a counter, and a list of all values
 * for a register.
 */
function combined({ name, initial }: Model, content: readonly Sibling[]): Json {
  const values = [...new Map(content.map(({ value }) => [canonicalText(value), value])).values()].sort(compareJson);
  if (values.length < 2) return values[0] ?? initial;
  if (name === 'counter') return Math.max(...(values as number[]));
  if (name !== 'cart') return values;
  const items = new Map((values as (readonly Json[])[]).flat().map((item) => [canonicalText(item), item]));
  return [...items.values()].sort(compareJson);
}
