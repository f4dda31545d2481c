import type { Microseconds, NodeId } from '../../sim/message.ts';

/**
 * Measures the total time during which running observers suspect running nodes. When a suspected node restarts, a
 * suspicion that was correct becomes false and starts to count toward the total.
 */
export class FalseSuspicionTime {
  totalUs: Microseconds = 0;
  /** The nodes that each observer suspects. */
  private readonly suspected = new Map<NodeId, Set<NodeId>>();
  /** The time at which each suspicion became false, keyed by observer and suspected node. */
  private readonly since = new Map<NodeId, Map<NodeId, Microseconds>>();

  suspects(observer: NodeId, subject: NodeId, isUp: boolean, now: Microseconds): void {
    this.suspected.getOrInsertComputed(observer, () => new Set()).add(subject);
    if (isUp) this.begin(observer, subject, now);
  }

  trusts(observer: NodeId, subject: NodeId, now: Microseconds): void {
    this.suspected.get(observer)?.delete(subject);
    this.end(observer, subject, now);
  }

  /**
   * Handles a crash. The crashed node forgets which nodes it suspected, and any node that suspects the crashed node is
   * now correct.
   */
  crashes(node: NodeId, now: Microseconds): void {
    for (const observer of this.since.keys()) this.end(observer, node, now);
    for (const subject of [...(this.since.get(node)?.keys() ?? [])]) this.end(node, subject, now);
    this.suspected.delete(node);
  }

  restarts(node: NodeId, now: Microseconds): void {
    for (const [observer, subjects] of this.suspected) if (subjects.has(node)) this.begin(observer, node, now);
  }

  runEnds(now: Microseconds): void {
    for (const [observer, subjects] of this.since) {
      for (const subject of [...subjects.keys()]) this.end(observer, subject, now);
    }
  }

  private begin(observer: NodeId, subject: NodeId, now: Microseconds): void {
    const since = this.since.getOrInsertComputed(observer, () => new Map<NodeId, Microseconds>());
    if (!since.has(subject)) since.set(subject, now);
  }

  private end(observer: NodeId, subject: NodeId, now: Microseconds): void {
    const since = this.since.get(observer)?.get(subject);
    if (since === undefined) return;
    this.totalUs += now - since;
    this.since.get(observer)!.delete(subject);
  }
}
