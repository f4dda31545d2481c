import type { ClusterScale } from '../../../core/protocol/definition.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import { withinBounds } from '../../../core/sim/random/distributions.ts';
import { Feature } from './feature.ts';
import type { InstallSnapshotReply, Snapshot } from './messages.ts';
import type { RaftOptions } from './options.ts';

/** A snapshot that a leader is sending to one follower, and the chunk that is in flight. */
export interface Outgoing {
  readonly snapshot: Snapshot;
  readonly offset: number;
  /** The heartbeat round in which the chunk was sent. */
  readonly round: number;
  readonly isLost: boolean;
}

export function hasLargeSnapshots(options: RaftOptions): boolean {
  return options.snapshotSize != null || options.snapshotInstall != null || options.trailingEntries != null;
}

/** As in the default allowance: one timeout to notice the failure, one for a split vote and one for the election. */
const TIMEOUTS_PER_FAILOVER = 3;

/** The snapshot that a follower is installing may be outdated, but the log cannot grow while the majority awaits the next. */
const INSTALLS_PER_RECOVERY = 2;

const US_PER_SECOND = 1_000_000;

/**
 * After a failover, the majority may need a follower that must first receive and install a snapshot. One node may
 * have taken the snapshot, a second may send it and a third install it, so each step takes the slowest node's time.
 */
export function recoveryWithSnapshotUs(
  nodes: readonly RaftOptions[],
  { roundTripUs, bytesPerSecond }: ClusterScale,
): Microseconds {
  if (!nodes.some(hasLargeSnapshots) || nodes.every(({ snapshotEvery }) => snapshotEvery === null)) return 0;
  const slowest = (timeOf: (options: RaftOptions) => Microseconds): Microseconds => Math.max(...nodes.map(timeOf));
  const transferUs = slowest(
    (options) => (US_PER_SECOND * (options.snapshotSize ?? 0)) / bytesPerSecond + chunksOf(options) * roundTripUs,
  );
  const installUs = slowest(({ snapshotInstall }) => snapshotInstall ?? 0);
  const electionUs = slowest(({ electionTimeout }) => withinBounds(electionTimeout).max);
  return INSTALLS_PER_RECOVERY * (transferUs + installUs) + TIMEOUTS_PER_FAILOVER * electionUs;
}

function chunksOf({ snapshotSize, snapshotChunk }: RaftOptions): number {
  return Math.ceil((snapshotSize ?? 0) / snapshotChunk);
}

/** Above this number of chunks, round trips usually take longer than the bandwidth accounts for. */
const MANY_CHUNKS = 10_000;

export function largeSnapshotWarnings(options: RaftOptions): readonly string[] {
  if (!hasLargeSnapshots(options)) return [];
  if (options.snapshotEvery === null) {
    return ["'snapshotSize', 'snapshotInstall' and 'trailingEntries' have no effect without 'snapshotEvery'"];
  }
  const chunks = chunksOf(options);
  if (chunks <= MANY_CHUNKS) return [];
  return [`a snapshot of 'snapshotSize' has ${chunks} chunks, and each takes a round trip. Raise 'snapshotChunk'`];
}

/**
 * Implements `snapshotSize`, `snapshotInstall` and `trailingEntries`. With these options, a transfer takes long enough
 * for the leader to compact the entries that the follower needs next (hashicorp/consul, issue 9609).
 */
export class LargeSnapshots extends Feature {
  // --- Leader --------------------------------------------------------------------------------------------------------

  /** Returns the index of the first entry to retain after a snapshot, or null if the followers' needs decide it. */
  firstRetained(lastIndex: number): number | null {
    const trailing = this.options.trailingEntries;
    return trailing == null ? null : Math.max(this.raft.log.firstIndex, lastIndex + 1 - trailing);
  }

  get limitsLog(): boolean {
    return this.options.trailingEntries != null;
  }

  /** A transfer that has begun keeps its snapshot, even if the leader has taken a newer one. */
  snapshotFor(follower: NodeId): Snapshot {
    const { snapshotOffset, outgoing } = this.raft.progress[follower]!;
    return snapshotOffset > 0 && outgoing !== undefined ? outgoing.snapshot : this.raft.snapshots.latest.value!;
  }

  /** Returns the number of bytes to transfer for a serialised state of this length. */
  sizeFor(follower: NodeId, length: number): number {
    if (this.raft.progress[follower]!.isWitness) return length;
    return Math.max(length, this.options.snapshotSize ?? 0);
  }

  /**
   * Returns true if the next chunk is in flight. A heartbeat then carries no data, because repeating a large chunk
   * would fill a slow link.
   */
  awaitsChunk(follower: NodeId): boolean {
    const { snapshotOffset, outgoing } = this.raft.progress[follower]!;
    return outgoing !== undefined && outgoing.offset === snapshotOffset && !outgoing.isLost;
  }

  /** Returns the snapshot that the next message belongs to, and records a chunk that is about to be sent. */
  beginMessage(follower: NodeId): Snapshot {
    const progress = this.raft.progress[follower]!;
    if (!this.awaitsChunk(follower)) {
      const snapshot = this.snapshotFor(follower);
      progress.outgoing = { snapshot, offset: progress.snapshotOffset, round: this.raft.round, isLost: false };
    }
    return progress.outgoing!.snapshot;
  }

  /** A chunk is lost if the reply to a later heartbeat still asks for it. */
  noteReply(follower: NodeId, { offset, round }: InstallSnapshotReply): void {
    const progress = this.raft.progress[follower]!;
    const { outgoing } = progress;
    if (outgoing === undefined) return;
    if (offset === null) progress.outgoing = undefined;
    else if (offset === outgoing.offset && round > outgoing.round) progress.outgoing = { ...outgoing, isLost: true };
  }

  // --- Follower ------------------------------------------------------------------------------------------------------

  /** Returns the time at which a snapshot that is complete now will have been installed. */
  installedAt(): Microseconds {
    const durationUs = this.options.witness ? 0 : (this.options.snapshotInstall ?? 0);
    return this.host.now() + Math.round(durationUs * (this.host.slowness?.() ?? 1));
  }
}
