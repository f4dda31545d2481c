import type { FileNode } from './nodes.ts';

export interface Lock {
  readonly node: FileNode;
  /** A process or a description. */
  readonly owner: object;
  /** The process that F_GETLK reports, or -1. */
  readonly processId: number;
  /** Locks of flock(2) and of fcntl(2) do not see each other. */
  readonly isWholeFile: boolean;
  readonly start: number;
  readonly end: number;
  readonly kind: 'shared' | 'exclusive' | 'none';
}

function overlap(a: Lock, b: Lock): boolean {
  return a.node === b.node && a.isWholeFile === b.isWholeFile && a.start < b.end && b.start < a.end;
}

/** The advisory locks of one node. */
export class Locks {
  /** The locks for which threads are waiting. */
  readonly awaited = new Set<Lock>();
  private held: readonly Lock[] = [];

  conflictWith(wanted: Lock): Lock | undefined {
    if (wanted.kind === 'none') return undefined;
    return this.held.find(
      (lock) =>
        lock.owner !== wanted.owner &&
        overlap(lock, wanted) &&
        (lock.kind === 'exclusive' || wanted.kind === 'exclusive'),
    );
  }

  /** Whether the owner of the lock that is in the way waits, directly or through others, for the one who wants it. */
  wouldDeadlock(wanted: Lock): boolean {
    const blockers = new Set([this.conflictWith(wanted)?.owner]);
    for (const owner of blockers)
      for (const lock of this.awaited) if (lock.owner === owner) blockers.add(this.conflictWith(lock)?.owner);
    return blockers.has(wanted.owner);
  }

  /** Replaces whatever the owner holds in the range. Returns false if another owner's lock is in the way. */
  set(wanted: Lock): boolean {
    if (this.conflictWith(wanted) !== undefined) return false;
    const rest = this.held.flatMap((lock) => {
      if (lock.owner !== wanted.owner || !overlap(lock, wanted)) return lock;
      return [
        { ...lock, end: wanted.start },
        { ...lock, start: wanted.end },
      ].filter(({ start, end }) => start < end);
    });
    this.held = wanted.kind === 'none' ? rest : [...rest, wanted];
    return true;
  }

  release(owner: object, node?: FileNode): void {
    if (this.held.length > 0)
      this.held = this.held.filter((lock) => lock.owner !== owner || lock.node !== (node ?? lock.node));
  }
}
