/** Returns the numbers from 1 to `count`. */
export function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

export function nodeNames(count: number, prefix = 'n'): string[] {
  return upTo(count).map((number) => prefix + number);
}

export function without<T>(all: readonly T[], excluded: readonly T[]): T[] {
  return all.filter((item) => !excluded.includes(item));
}

/** Returns the distinct items in a fixed order, so that two sets can be compared. */
export function distinct<T>(items: readonly T[]): T[] {
  return [...new Set(items)].sort();
}

export function combinations<A, B>(firsts: readonly A[], seconds: readonly B[]): [A, B][] {
  return firsts.flatMap((first) => seconds.map((second): [A, B] => [first, second]));
}

/** Pairs each item with its successor. */
export function neighbours<T>(items: readonly T[]): [T, T][] {
  return items.slice(1).map((item, index) => [items[index]!, item]);
}

export function groupBy<T>(items: Iterable<T>, keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}
