/**
 * Equivalent to `items.map(make)`, but the result always has the same V8 elements kind. `map` returns a different kind
 * once its caller is optimized, which deoptimizes all code that reads the array.
 */
export function eachOf<Item, Made>(items: readonly Item[], make: (item: Item, index: number) => Made): Made[] {
  const list: Made[] = [];
  for (let index = 0; index < items.length; index += 1) list.push(make(items[index]!, index));
  return list;
}
