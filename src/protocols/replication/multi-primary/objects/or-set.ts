import { canonicalText, compareJson } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { ObjectType } from './object-type.ts';

/**
 * An item that was added to the set. The item's tag identifies the client operation, so a retry produces the same tag.
 */
interface Added {
  readonly tag: string;
  readonly item: Json;
}

/** Records the removal of an item, even at replicas that receive the removal before the addition. */
interface Tombstone {
  readonly tag: string;
  /** The update that removed the item. */
  readonly node: NodeId;
  readonly number: number;
}

interface Items {
  readonly added: readonly Added[];
  readonly removed: readonly Tombstone[];
}

/**
 * An observed-remove set (Shapiro et al. 2011). A removal affects only the additions that it has observed, so
 * concurrent additions survive. Tombstones are kept until every node has seen them.
 */
export const orSet: ObjectType<Items> = {
  empty: { added: [], removed: [] },
  update({ content: { added, removed } }, { session, sequence, operation, node, number }) {
    if (operation.f === 'add') {
      const tag = `${session}.${sequence}`;
      const hasTag = (known: Added | Tombstone) => known.tag === tag;
      if (added.some(hasTag) || removed.some(hasTag)) return { added, removed };
      return { added: [...added, { tag, item: operation.value as Json }], removed };
    }
    const text = canonicalText(operation.value as Json);
    const gone = added.filter(({ item }) => canonicalText(item) === text);
    return {
      added: added.filter((each) => !gone.includes(each)),
      removed: [...removed, ...gone.map(({ tag }) => ({ tag, node, number }))],
    };
  },
  merge({ content: one }, { content: other }) {
    const removed = unionByTag(one.removed, other.removed);
    const removedTags = new Set(removed.map(({ tag }) => tag));
    return { added: unionByTag(one.added, other.added).filter(({ tag }) => !removedTags.has(tag)), removed };
  },
  value({ added }) {
    const items = new Map(added.map(({ item }) => [canonicalText(item), item]));
    return [...items.values()].sort(compareJson);
  },
  collect(content, isKnownToAll) {
    const removed = content.removed.filter(({ node, number }) => !isKnownToAll(node, number));
    return removed.length === content.removed.length ? content : { ...content, removed };
  },
};

/** Sorts by tag. If both lists contain a tag, the element of `other` is kept. */
function unionByTag<Tagged extends { readonly tag: string }>(
  one: readonly Tagged[],
  other: readonly Tagged[],
): Tagged[] {
  const [left, right] = [sortedByTag(one), sortedByTag(other)];
  const union: Tagged[] = [];
  let at = 0;
  for (const element of right) {
    while (at < left.length && left[at] !== element && left[at]!.tag < element.tag) union.push(left[at++]!);
    if (at < left.length && left[at]!.tag === element.tag) at += 1;
    union.push(element);
  }
  return union.concat(left.slice(at));
}

/** Returns the list sorted by tag. Sorting is needed only if the list was updated after its last merge. */
function sortedByTag<Tagged extends { readonly tag: string }>(list: readonly Tagged[]): readonly Tagged[] {
  return list.every(({ tag }, index) => index === 0 || list[index - 1]!.tag < tag) ? list : list.toSorted(byTag);
}

function byTag(one: { readonly tag: string }, other: { readonly tag: string }): number {
  return one.tag < other.tag ? -1 : Number(one.tag > other.tag);
}
