import type { Disk } from '../../../core/sim/disk/disk-types.ts';

/** A version vector: the number of updates seen from each node, indexed by node ID (Parker et al. 1983). */
export type Vector = readonly number[];

/** Returns true if `one` includes every update in `other`. */
export function covers(one: Vector, other: Vector): boolean {
  return other.every((count, node) => (one[node] ?? 0) >= count);
}

/** Returns the component-wise maximum. */
export function joined(one: Vector, other: Vector): Vector {
  return one.map((count, node) => Math.max(count, other[node] ?? 0));
}

/** Returns a copy with the node's component incremented. */
export function advanced(vector: Vector, node: number): Vector {
  return vector.map((count, each) => (each === node ? count + 1 : count));
}

/**
 * Returns how many of a node's own updates are durable. The stored objects are also inspected, because an object may
 * survive a crash while the version vector that was written after it is lost.
 */
export function ownUpdates(disk: Disk, node: number): number {
  const objects = disk.map<{ readonly vector: Vector }>('objects');
  const counts = [...objects.keys()].map((key) => objects.durable(key)?.vector[node] ?? 0);
  return Math.max(disk.cell<Vector>('vector', []).durable[node] ?? 0, ...counts);
}
