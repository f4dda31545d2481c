import type { NodeId } from './message.ts';
import { isEqual } from './plain-data.ts';

/**
 * A map from each sender to its latest value, for counting votes, acknowledgments and matching responses. Each sender
 * counts once, even if its message is duplicated or it later sends a different value.
 */
export class Tally<Said = unknown> extends Map<NodeId, Said> {
  /**
   * Records a node's value, replacing its previous one, and returns the number of nodes that have sent an equal value.
   */
  hear(from: NodeId, said: Said): number {
    this.set(from, said);
    let count = 0;
    for (const other of this.values()) if (other === said || isEqual(other, said)) count += 1;
    return count;
  }
}
