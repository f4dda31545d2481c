import type { Segment } from './segment.ts';

/** A sync for which a program is blocked. */
export interface BlockingSync {
  readonly isDone: boolean;
}

/** The size of a write: its bytes, or 1 for a value that travels as one segment. */
export interface BlockedWrite {
  readonly sync: BlockingSync;
  readonly size: number;
}

/**
 * A blocking sync returns at once in the simulator, so a program can write to a socket before the sync is done. If the
 * process is killed in the meantime, those writes have not happened. This function removes them from the end of a stream.
 */
export function withoutBlockedWrites(
  segments: readonly Segment[],
  writes: readonly BlockedWrite[],
): readonly Segment[] {
  let excess = writes.reduce((sum, { sync, size }) => sum + (sync.isDone ? 0 : size), 0);
  const kept = [...segments];
  while (excess > 0 && kept.length > 0) {
    const last = kept.pop()!;
    const { data } = last;
    if (data instanceof Uint8Array) {
      if (data.length > excess) kept.push({ ...last, data: data.subarray(0, data.length - excess) });
      excess -= data.length;
    } else if (data !== undefined) excess -= 1;
  }
  return kept;
}
