import type { NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';

/**
 * The output of a failure detector: the set of nodes that it currently suspects (Chandra & Toueg 1996, section 2). The
 * caller decides when to suspect or trust a node.
 */
export class Suspicions {
  private readonly host: Host;
  private readonly suspected = new Set<NodeId>();

  constructor(host: Host) {
    this.host = host;
  }

  has(node: NodeId): boolean {
    return this.suspected.has(node);
  }

  get isEmpty(): boolean {
    return this.suspected.size === 0;
  }

  /** The suspected nodes, in the order in which they became suspected. */
  get all(): readonly NodeId[] {
    return [...this.suspected];
  }

  suspect(node: NodeId): void {
    if (this.suspected.has(node)) return;
    this.suspected.add(node);
    this.host.observe({ kind: 'suspect', suspect: node });
  }

  trust(node: NodeId): void {
    if (!this.suspected.delete(node)) return;
    this.host.mark('trusted-again');
    this.host.observe({ kind: 'trust', trusted: node });
  }
}

/** The coverage mark shared by all failure detectors. */
export const trustedAgain = {
  'trusted-again': 'a suspected node responded and was trusted again',
} as const;
