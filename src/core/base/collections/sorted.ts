/**
 * Returns the first index below `length` that satisfies a condition, or `length` if there is none. This is a binary
 * search, so the condition must also hold for every later index.
 */
export function firstIndex(length: number, holds: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Returns the number of values below a limit, which is also the index of the first other value. */
export function countBelow<Value extends number | string>(sorted: ArrayLike<Value>, limit: Value): number {
  return firstIndex(sorted.length, (index) => sorted[index]! >= limit);
}

/** Returns the number of values that are at most a limit. */
export function countUpTo(sorted: ArrayLike<number>, limit: number): number {
  return firstIndex(sorted.length, (index) => sorted[index]! > limit);
}
