import { NEVER, type ObjectHistory } from '../object-history.ts';
import type { WordBlock } from './word-block.ts';

/**
 * For each operation, returns its twin, or -1 if it has none. A twin is an identical, overlapping operation that was
 * both invoked and completed earlier. The twin can always be linearized first, because swapping the two operations
 * changes nothing. The function allocates one word per operation.
 */
export function earlierTwins({ entries, kind, returnAt, operations }: ObjectHistory, block: WordBlock): Int32Array {
  const twins = block.take(operations).fill(-1);
  /**
   * The most recent open operation of each operation kind. The list is short, so a linear scan is faster than a map
   * lookup.
   */
  const open: number[] = [];
  for (let position = 0; position < entries.length; position++) {
    const entry = entries[position]!;
    const operation = entry < 0 ? ~entry : entry;
    if (returnAt[operation] === NEVER) continue;
    let place = 0;
    while (place < open.length && kind[open[place]!] !== kind[operation]) place++;
    const last = open[place];
    if (entry >= 0) {
      if (last !== undefined && returnAt[last]! < returnAt[operation]!) twins[operation] = last;
      open[place] = operation;
    } else if (last === operation) {
      open[place] = open[open.length - 1]!;
      open.pop();
    }
  }
  return twins;
}
