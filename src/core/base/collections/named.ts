/** Finds an item by name with a linear search, which is faster than a hash table for two or three items. */
export function named<Item extends { readonly name: string }>(items: readonly Item[], name: string): Item | undefined {
  for (let index = 0; index < items.length; index += 1) {
    const item = items[index]!;
    if (item.name === name) return item;
  }
  return undefined;
}
