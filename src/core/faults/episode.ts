import type { Message, Microseconds, NodeId } from '../sim/message.ts';
import type { RandomStream } from '../sim/random/random.ts';
import type { FaultEntry, SubjectKind } from './fault.ts';
import type { Pair } from './groups.ts';

/** One firing of a fault entry, with its targets and its time span. */
export interface Episode<Kind extends SubjectKind = SubjectKind, Modifiers = Readonly<Record<string, unknown>>> {
  readonly id: number;
  readonly entry: FaultEntry<Kind, Modifiers>;
  /** The target nodes, in ascending order. */
  readonly nodes: readonly NodeId[];
  /** The affected directed links. */
  readonly cut: readonly Pair[];
  readonly startUs: Microseconds;
  /** The end time, or null if the fault is still active or is permanent. */
  endUs: Microseconds | null;
  /** How long the fault waited for a node to hold the targeted role. */
  readonly waitedUs: Microseconds;
  /** How often a request, such as a transfer, was sent again because it had not taken effect. */
  retries?: number;
  /** The 1-based number of the trigger match that fired the fault, or null if the fault has no trigger. */
  readonly match: number | null;
  /** What preceded the trigger on the node where it matched, or null if the fault has no trigger. */
  readonly beforeTrigger: DiskPosition | null;
  /** The random stream that belongs to this fault entry. */
  readonly random: RandomStream;
  /** The leader role, or null if the protocol has no leader. */
  readonly leaderRole: string | null;
  /** Creates the requests of a `flood` fault. This field is null if the protocol has no workload. */
  readonly extraLoad: ExtraLoad | null;
}

/**
 * Creates a request whose only purpose is to add load. The request is identified by its fault episode and a sequence
 * number.
 */
export type ExtraLoad = (episode: number, count: number) => Message;

/** How many records of a node's disk precede the trigger of a fault, or null if it has none. */
export function recordsBefore(trigger: DiskPosition | null, node: NodeId): number | null {
  if (trigger === null) return null;
  return trigger.node === node ? trigger.records : 0;
}

/** A number of records in the journal of a node's disk. */
export interface DiskPosition {
  readonly node: NodeId;
  readonly records: number;
}
