/**
 * Removes an item from an array, preserving order. Returns false if the item is absent. These collections are so small
 * that an array is faster to create and search than a set.
 */
export function takeOut<Item>(list: Item[], item: Item): boolean {
  const index = list.indexOf(item);
  if (index === -1) return false;
  for (let next = index + 1; next < list.length; next += 1) list[next - 1] = list[next]!;
  list.pop();
  return true;
}
