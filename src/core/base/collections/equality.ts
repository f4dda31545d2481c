// The one traversal behind every deep comparison. A caller decides only what its own kind of data adds: `isEqual` for a
// protocol's data, `equalJson` for the values in a history, and `isSameState` for what a user's `convergesOn` returns.

type Fields = Readonly<Record<string, unknown>>;

/**
 * Compares two arrays by their elements, and other objects by their own fields in any order.
 *
 * @param equal compares a pair of elements or fields
 * @param keysOf lists the fields that count
 */
export function haveEqualParts<Part>(
  left: object,
  right: object,
  equal: (left: Part, right: Part) => boolean,
  keysOf: (value: object) => readonly string[] = Object.keys,
): boolean {
  if (Array.isArray(left) || Array.isArray(right))
    return Array.isArray(left) && Array.isArray(right) && haveEqualElements(left, right, equal);
  const keys = keysOf(left);
  if (keys.length !== keysOf(right).length) return false;
  return keys.every(
    (key) => Object.hasOwn(right, key) && equal((left as Fields)[key] as Part, (right as Fields)[key] as Part),
  );
}

function haveEqualElements<Part>(left: Part[], right: Part[], equal: (left: Part, right: Part) => boolean): boolean {
  if (left.length !== right.length) return false;
  // Compare from the end, where logs and queues usually differ.
  for (let index = left.length - 1; index >= 0; index -= 1) if (!equal(left[index]!, right[index]!)) return false;
  return true;
}
