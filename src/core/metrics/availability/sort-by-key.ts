/** Ranges up to this length are sorted by insertion. */
const SHORT = 16;

/**
 * Sorts indexes in place by their keys, and keeps the order of equal keys. The times in a history are nearly in order,
 * and this merge sort then takes linear time. `Array.prototype.sort` would spend several times as long in its callback.
 */
export function sortByKey(indexes: number[], keys: readonly number[], from = 0, to = indexes.length): number[] {
  if (to - from <= SHORT) {
    for (let next = from + 1; next < to; next += 1) {
      const index = indexes[next]!;
      let place = next;
      for (; place > from && keys[indexes[place - 1]!]! > keys[index]!; place -= 1)
        indexes[place] = indexes[place - 1]!;
      indexes[place] = index;
    }
    return indexes;
  }
  const middle = (from + to) >>> 1;
  sortByKey(indexes, keys, from, middle);
  sortByKey(indexes, keys, middle, to);
  // Only the end of the first half can be out of place.
  let place = middle;
  while (place > from && keys[indexes[place - 1]!]! > keys[indexes[middle]!]!) place -= 1;
  const moved = indexes.slice(place, middle);
  for (let left = 0, right = middle; left < moved.length; place += 1) {
    const isRightFirst = right < to && keys[indexes[right]!]! < keys[moved[left]!]!;
    indexes[place] = isRightFirst ? indexes[right++]! : moved[left++]!;
  }
  return indexes;
}
