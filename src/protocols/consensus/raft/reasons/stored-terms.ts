import type { TracedDisk } from '../../../../core/protocol/narration/reasons.ts';
import type { Entry, Snapshot } from '../messages.ts';

export const snapshotOf = (disk: TracedDisk) => disk.cells.get('snapshot') as Snapshot | null | undefined;

/** Returns the term of an entry, or undefined if the server does not have it. */
export function termAt(disk: TracedDisk, index: number): number | undefined {
  if (index === 0) return 0;
  const snapshot = snapshotOf(disk);
  return snapshot?.lastIndex === index ? snapshot.lastTerm : (disk.log[index - 1] as Entry | undefined)?.term;
}

export function termsOf(own: unknown, requested: number): string {
  if (own === requested) return `it is already in term ${own}`;
  return `it is in term ${own}, and the request is for term ${requested}`;
}
