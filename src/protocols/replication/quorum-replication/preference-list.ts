import { hashOf } from '../../../core/sim/hash.ts';
import type { NodeId } from '../../../core/sim/message.ts';

/**
 * Returns all nodes in preference order for a key. The first N are its replicas, and the rest are fallback nodes
 * (DeCandia et al. 2007).
 */
export function preferenceList(key: string, nodes: readonly NodeId[]): readonly NodeId[] {
  const first = hashOf(key) % nodes.length;
  return [...nodes.slice(first), ...nodes.slice(0, first)];
}
