import { isEqual } from '../../core/sim/plain-data.ts';
import { Recording } from './recording.ts';

/**
 * Records how much of one server's log has been committed by any server. The highest commit index in the cluster is
 * not enough, because a former leader may hold a different entry at a committed index.
 */
export class CommittedPrefix {
  readonly track = new Recording<number>();
  /** The committed entries, by index. All servers share this map. */
  private readonly committed: Map<number, unknown>;
  private readonly entries = new Map<number, unknown>();
  private length = 0;
  private commitIndex = 0;

  constructor(committed: Map<number, unknown>) {
    this.committed = committed;
  }

  onEntry(index: number, entry: unknown): void {
    if (index <= this.length && !isEqual(entry, this.entries.get(index))) this.length = index - 1;
    this.entries.set(index, entry);
  }

  /** The entries that a snapshot replaces may differ from those that it covers, so they are not published. */
  onSnapshot(lastIndex: number): void {
    this.commitIndex = lastIndex;
  }

  /** Publishes the entries that this server has committed since the last call. */
  onCommit(commitIndex: number): void {
    for (let index = Math.max(this.commitIndex, this.length) + 1; index <= commitIndex; index += 1) {
      if (this.entries.has(index)) this.committed.set(index, this.entries.get(index));
    }
    this.commitIndex = commitIndex;
  }

  sample(row: number, logLength: number): void {
    this.length = Math.min(logLength, Math.max(this.length, this.commitIndex));
    while (this.length < logLength && this.isCommitted(this.length + 1)) this.length += 1;
    this.track.set(row, this.length);
  }

  private isCommitted(index: number): boolean {
    return this.committed.has(index) && isEqual(this.entries.get(index), this.committed.get(index));
  }
}
