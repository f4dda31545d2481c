import type { NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import { Suspicions } from '../../detection/shared/suspicions.ts';
import type { LoadBalancerOptions } from './options.ts';

/** The checks that a node sends before time 0 leave late and have less time for a response, so their results do not count. */
export const UNCOUNTED_ROUND = 0;

interface Checked {
  /** The last round of health checks to which the node responded. */
  answered: number;
  /**
   * The number of consecutive health checks with the same result. The number is positive for successes and negative for
   * failures.
   */
  row: number;
}

/** Tracks the health of nodes. A node's status changes only after several consecutive successful or failed checks. */
export class HealthChecks {
  readonly unhealthy: Suspicions;
  private readonly options: Pick<LoadBalancerOptions, 'rise' | 'fall'>;
  private readonly checked: ReadonlyMap<NodeId, Checked>;
  private round: number;

  constructor(host: Host, nodes: readonly NodeId[], options: Pick<LoadBalancerOptions, 'rise' | 'fall'>) {
    this.unhealthy = new Suspicions(host);
    this.options = options;
    this.round = host.now() < 0 ? UNCOUNTED_ROUND - 1 : UNCOUNTED_ROUND;
    this.checked = new Map(nodes.map((node) => [node, { answered: UNCOUNTED_ROUND, row: 0 }]));
  }

  /** Counts every missing response as a failure and returns the number of the next round. */
  next(): number {
    for (const [node, checked] of this.checked) {
      if (checked.answered < this.round) this.count(node, checked, Math.min(0, checked.row) - 1);
    }
    this.round += 1;
    return this.round;
  }

  /** Records a response. Late responses are ignored. */
  hear(node: NodeId, round: number | null): void {
    const checked = this.checked.get(node)!;
    if (round !== this.round || checked.answered === round) return;
    checked.answered = round;
    this.count(node, checked, Math.max(0, checked.row) + 1);
  }

  protected count(node: NodeId, checked: Checked, row: number): void {
    checked.row = row;
    if (row <= -this.options.fall) this.unhealthy.suspect(node);
    else if (row >= this.options.rise) this.unhealthy.trust(node);
  }
}
