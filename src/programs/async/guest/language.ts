// Adapts the newer parts of ECMAScript. This module must be evaluated before any class that has a dispose method.

// Node 20 adds these symbols only to its main realm.
for (const name of ['dispose', 'asyncDispose'])
  if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol.for(`nodejs.${name}`) });

/** Replaces `Array.fromAsync`, because the engine's version awaits outside the simulated process. */
export async function fromAsync(
  items: AsyncIterable<unknown> | Iterable<unknown> | ArrayLike<unknown>,
  map?: (item: unknown, index: number) => unknown,
  receiver?: unknown,
): Promise<unknown[]> {
  const isIterable = Symbol.asyncIterator in Object(items) || Symbol.iterator in Object(items);
  const all: unknown[] = [];
  for await (const item of isIterable ? (items as AsyncIterable<unknown>) : Array.from(items as ArrayLike<unknown>))
    all.push(map === undefined ? item : await map.call(receiver, item, all.length));
  return all;
}
