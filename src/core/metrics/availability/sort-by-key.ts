/** Ranges of this length are sorted by insertion. */
const SHORT = 16;

/**
 * Sorts indexes in place by their keys, and keeps the order of equal keys. The times in a history are nearly in order,
 * and this merge sort then takes linear time. `Array.prototype.sort` would spend several times as long in its callback.
 * The arrays are typed, because V8 would compile the sort again for each kind of ordinary array.
 */
export function sortByKey(indexes: Int32Array, keys: Float64Array): Int32Array {
  const { length } = indexes;
  for (let from = 0; from < length; from += SHORT) sortByInsertion(indexes, keys, from, Math.min(from + SHORT, length));
  const spare = new Int32Array(length);
  for (let width = SHORT; width < length; width *= 2) {
    for (let middle = width; middle < length; middle += 2 * width)
      merge(indexes, keys, middle - width, middle, Math.min(middle + width, length), spare);
  }
  return indexes;
}

function sortByInsertion(indexes: Int32Array, keys: Float64Array, from: number, to: number): void {
  for (let next = from + 1; next < to; next += 1) {
    const index = indexes[next]!;
    let place = next;
    for (; place > from && keys[indexes[place - 1]!]! > keys[index]!; place -= 1) indexes[place] = indexes[place - 1]!;
    indexes[place] = index;
  }
}

/** Merges the sorted ranges on both sides of `middle`. */
function merge(
  indexes: Int32Array,
  keys: Float64Array,
  from: number,
  middle: number,
  to: number,
  spare: Int32Array,
): void {
  // Only the end of the first range can be out of place.
  let place = middle;
  for (; place > from && keys[indexes[place - 1]!]! > keys[indexes[middle]!]!; place -= 1)
    spare[place - 1] = indexes[place - 1]!;
  for (let left = place, right = middle; left < middle; place += 1) {
    const isRightFirst = right < to && keys[indexes[right]!]! < keys[spare[left]!]!;
    indexes[place] = isRightFirst ? indexes[right++]! : spare[left++]!;
  }
}
