import type { Microseconds } from '../sim/message.ts';

/** Says how the default times of a built-in protocol grow with the network and the disks. */
export interface Timing<Option extends string = string> {
  /**
   * The longest mean round trip, with a disk sync at each end, that the defaults suit. It leaves room for delays of twice
   * the mean.
   */
  readonly suitedRoundTripUs: Microseconds;
  /** The options that wait for other nodes. The time of work, such as saving a checkpoint, is not among them. */
  readonly timeouts: readonly Option[];
  /** The options that must stay below the timeouts, and therefore grow only if no timeout is written. */
  readonly intervals?: readonly Option[];
  /** For a timeout that runs within another one, that other timeout. If it is written, the inner one keeps its proportion. */
  readonly within?: Readonly<Partial<Record<Option, Option>>>;
  /** Returns the timeouts that have no effect, apart from those that `onlyWith` names. */
  readonly unused?: (
    options: Readonly<Record<string, unknown>>,
    roles: readonly (string | null)[],
  ) => readonly Option[];
  /** True if each node in the role `leastCluster.from` runs the timeouts, and waits for its own quorum of `leastCluster.to`. */
  readonly isLeaderless?: true;
  /** Returns how many message delays the timeouts must cover, if that is not the two of a round trip. */
  readonly delays?: (options: Readonly<Record<string, unknown>>) => number;
  /** The number of disk syncs that the timeouts must cover, if that is not one at each end. */
  readonly syncs?: number;
  /** Returns the timeouts between heartbeats that wait for the disk. A constant delay does not lengthen such a gap. */
  readonly coverSyncs?: (options: Readonly<Record<string, unknown>>) => readonly Option[];
}
