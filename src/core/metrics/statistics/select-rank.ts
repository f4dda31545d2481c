/** Random values need fewer rounds. Values that rise and then fall could need one round each. */
const MOST_ROUNDS = 40;

/**
 * Returns `values.sort()[rank]` in linear time on average, and reorders the values. This is Hoare's algorithm 65, "Find"
 * (Communications of the ACM 4(7), 1961), which is also known as quickselect.
 */
export function selectRank(values: Float64Array, rank: number): number {
  let low = 0;
  let high = values.length - 1;
  for (let round = 0; low < high; round += 1) {
    if (round === MOST_ROUNDS) return values.sort()[rank]!;
    const pivot = values[(low + high) >>> 1]!;
    let left = low;
    let right = high;
    while (left <= right) {
      while (values[left]! < pivot) left += 1;
      while (values[right]! > pivot) right -= 1;
      if (left > right) break;
      const moved = values[left]!;
      values[left++] = values[right]!;
      values[right--] = moved;
    }
    if (right < rank) low = left;
    if (rank < left) high = right;
  }
  return values[rank]!;
}
