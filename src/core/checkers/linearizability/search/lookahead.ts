import { NEVER, type ObjectHistory } from '../object-history.ts';
import type { Transitions } from '../transitions.ts';

/** The sentinel value that indicates that no read is invoked after a given position. */
export const NO_READ = -1;

/** Returns true if the searches use later responses to prune earlier choices. */
export function foresees(history: ObjectHistory, transitions: Transitions): boolean {
  return transitions.firstInFirstOut !== null || looksAhead(history, transitions);
}

/** Returns true if the object only grows, so that a read's result rules out some earlier states. */
function looksAhead(history: ObjectHistory, { grows }: Transitions): boolean {
  return history.kind.every((kind) => grows[kind] === 1);
}

/**
 * For each position in a grow-only object's history, returns the next read invoked at or after that position. A state
 * is viable only if it can still grow into that read's result. Returns null if some operation can remove data.
 */
export function nextReads(history: ObjectHistory, transitions: Transitions): Int32Array | null {
  if (!looksAhead(history, transitions)) return null;
  const { entries, kind, returnAt, unforeseen } = history;
  const next = new Int32Array(entries.length + 1).fill(NO_READ);
  for (let position = entries.length - 1; position >= 0; position--) {
    const entry = entries[position]!;
    const isRead = entry >= 0 && transitions.preserves[kind[entry]!] === 1 && returnAt[entry] !== NEVER;
    next[position] = isRead && entry !== unforeseen ? entry : next[position + 1]!;
  }
  return next;
}
