import { countUpTo } from '../../core/base/collections/sorted.ts';
import type { EntryLabel, FollowerProgress, MessageLabel, NodeLabel } from '../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../core/protocol/picture-definition.ts';

/** The results of a protocol's `picture`, as plain data. */
export interface RecordedPicture {
  readonly layout: PictureDefinition['layout'];
  readonly timers: readonly string[];
  /** The notation of the epochs that are not written as plain numbers. */
  readonly epochs: Readonly<Record<number, string>>;
  readonly logLegend: string | undefined;
  /** The distinct message labels, and the index of the label for each trace row that sends a message. */
  readonly messageLabels: readonly MessageLabel[];
  readonly labelOfRow: Uint32Array;
  /** `ClusterPicture`s as JSON, because strings are much faster than objects to copy from the worker. */
  readonly cluster: Track<string>;
  readonly hasTable: boolean;
  /** The errors that the picture's functions threw. A function is not called again after an error. */
  readonly errors: readonly string[];
}

export interface Actor {
  readonly name: string;
  readonly isServer: boolean;
  /** The node's fixed role, if it has one. */
  readonly fixedRole: string | null;
  readonly up: Track<'up' | 'down' | 'paused'>;
  readonly role: Track<string>;
  readonly epoch: Track<number>;
  /**
   * The label that the protocol declares. If there is no declared label, the node is labelled with its role and epoch.
   */
  readonly label?: Track<NodeLabel>;
  readonly isByzantine?: Track<boolean>;
  /** The status fields that the node reports. */
  readonly status: Readonly<Record<string, Track<unknown>>>;
  /** The cells and map entries on the node's disk. They are recorded only if the protocol does not label its nodes. */
  readonly stored?: Readonly<Record<string, Track<unknown>>> | undefined;
  /** The deadline of each timer, or null while it is not set. */
  readonly timers: Readonly<Record<string, Track<number | null>>>;
  readonly log: LogTrack | null;
  /** Descriptions of the unsynced writes that a crash would lose. */
  readonly atRisk: Track<readonly string[]>;
}

/** A value that changes over time. `values[i]` applies from trace row `at[i]` onwards. */
export interface Track<T> {
  readonly at: readonly number[];
  readonly values: readonly T[];
}

export interface LogTrack {
  readonly length: Track<number>;
  readonly durable: Track<number>;
  readonly first: Track<number>;
  /** The node's commit index. */
  readonly committed?: Track<number>;
  /** The index up to which some server has committed the entries of this log, whether or not this node knows it. */
  readonly committedAnywhere?: Track<number>;
  /** The node's record of each follower, by name. The values are null while the node is not a leader. */
  readonly progress?: Readonly<Record<string, Readonly<Record<'nextIndex' | 'matchIndex', Track<number | null>>>>>;
  /** The history of each log position, starting at index 1. */
  readonly cells: readonly (Track<number> | null)[];
  /** The entries that the numbers in `cells` refer to. */
  readonly entries: readonly EntryLabel[];
}

/** Returns the value of a track after the first `row` trace rows. */
export function valueAt<T>(track: Track<T> | undefined, row: number): T | undefined {
  return track === undefined ? undefined : track.values[countUpTo(track.at, row) - 1];
}

/** Returns the trace row at which the value last changed, at or before `row`. */
export function changedAt(track: Track<unknown>, row: number): number {
  return track.at[countUpTo(track.at, row) - 1] ?? -1;
}

/** Returns the fields that have a value after the first `row` trace rows, starting with the one that changed last. */
export function latestFields(fields: Actor['stored'], row: number): readonly (readonly [string, Track<unknown>])[] {
  return Object.entries(fields ?? {})
    .filter(([, track]) => valueAt(track, row) !== undefined)
    .sort(([, a], [, b]) => changedAt(b, row) - changedAt(a, row));
}

/** Returns a leader's record of its followers after the first `row` trace rows. It is empty for any other node. */
export function progressAt({ log }: Actor, row: number): readonly FollowerProgress[] {
  return Object.entries(log?.progress ?? {}).flatMap(([follower, tracks]) => {
    const nextIndex = valueAt(tracks.nextIndex, row) ?? null;
    return nextIndex === null ? [] : { follower, nextIndex, matchIndex: valueAt(tracks.matchIndex, row)! };
  });
}
