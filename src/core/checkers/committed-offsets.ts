import type { Json } from '../models/model.ts';
import type { Offsets } from '../models/streams.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Moment } from './property.ts';

interface Commit {
  readonly offsets: Offsets;
  readonly beganUs: Microseconds;
  acknowledged: Moment | null;
}

/** An acknowledged commit that a listing does not reflect. */
export interface LostCommit {
  readonly offset: number;
  readonly acknowledged: Moment;
}

/**
 * The commits of a run. A server may keep the highest offset of a log, or the one that was committed last, as Kafka does.
 * A commit with an unknown outcome may take effect at any time.
 */
export class CommittedOffsets {
  /** The time at which a commit last began or was acknowledged. */
  changedUs: Microseconds = -1;
  private readonly commits: Commit[] = [];
  private readonly latest = new Map<number, Commit>();
  private readonly highest = new Map<string, number>();

  begin(process: number, offsets: Offsets, beganUs: Microseconds): void {
    const commit = { offsets, beganUs, acknowledged: null };
    this.commits.push(commit);
    this.latest.set(process, commit);
    this.changedUs = beganUs;
    for (const [key, offset] of Object.entries(offsets)) this.highest.set(key, Math.max(offset, this.highestOf(key)));
  }

  acknowledge(process: number, moment: Moment): void {
    this.latest.get(process)!.acknowledged = moment;
    this.changedUs = moment.atUs;
  }

  get hasAcknowledged(): boolean {
    return this.commits.some(({ acknowledged }) => acknowledged !== null);
  }

  /** The highest offset that any client has tried to commit, or −1. */
  highestOf(key: string): number {
    return this.highest.get(key) ?? -1;
  }

  /** @param listed the offset that a server listed after all commits */
  lostIn(key: string, listed: Json | undefined): LostCommit | null {
    const commits = this.commits.filter(({ offsets }) => Object.hasOwn(offsets, key));
    const last = commits.findLast(({ acknowledged }) => acknowledged !== null);
    if (last === undefined) return null;
    const mayBeLast = commits.filter(({ acknowledged }) => acknowledged === null || acknowledged.atUs >= last.beganUs);
    const isExplained = typeof listed === 'number' && mayBeLast.some(({ offsets }) => offsets[key]! <= listed);
    return isExplained ? null : { offset: last.offsets[key]!, acknowledged: last.acknowledged! };
  }
}
