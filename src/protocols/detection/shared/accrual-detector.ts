import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import { type ArrivalWindow, deviationOf, deviationsAt, meanInterval } from './arrival-window.ts';
import { type ArrivalOptions, Arrivals } from './arrivals.ts';
import { trustedAgain } from './suspicions.ts';

/** Settings of the φ accrual detector. */
export interface AccrualOptions extends ArrivalOptions {
  /**
   * The value of φ at which a node is suspected. A threshold of 8 corresponds to a false positive probability of 10^-8.
   */
  readonly threshold: number;
  /** Lower bound on the estimated standard deviation. */
  readonly minDeviation: Microseconds;
  /** Extra silence to tolerate beyond the estimate. */
  readonly acceptablePause: Microseconds;
}

/**
 * The φ accrual failure detector (Hayashibara, Défago, Yared & Katayama 2004), as a component that any node can use.
 * The suspicion level depends on the heartbeat intervals seen so far. Instead of recomputing φ periodically, the
 * detector sets the `Suspicion` timer for the moment at which φ will cross the threshold.
 *
 *     detector = new AccrualDetector(this.host, this.peers, { period: 50_000 });
 *
 * In every period, the node must send its peers a heartbeat containing `now()` and call `awake`. The node passes
 * incoming heartbeats to `heardFrom`, and calls `judge` from `onSuspicionTimeout`.
 */
export class AccrualDetector extends Arrivals {
  /** The coverage marks that this detector can record. Include them in the `marks` field of the protocol definition. */
  static readonly marks = {
    ...trustedAgain,
    'own-pause-discounted': 'a node detected its own pause and did not count it as silence from its peers',
  } as const;

  private readonly beliefs: AccrualOptions;
  /**
   * The time at which each node's φ will cross the threshold if no further heartbeat arrives. It changes only when the
   * node's sampling window changes.
   */
  private readonly deadlines = new Map<NodeId, Microseconds>();
  /** The number of standard deviations above the mean at which φ reaches the threshold. */
  private readonly deviations: number;

  /**
   * The defaults follow Akka: the minimum deviation is a tenth of the period, and the acceptable pause is three
   * periods.
   */
  constructor(
    host: Host,
    others: readonly NodeId[],
    options: Pick<AccrualOptions, 'period'> & { readonly [K in keyof AccrualOptions]?: AccrualOptions[K] | null },
  ) {
    const { period } = options;
    const beliefs = {
      ...options,
      threshold: options.threshold ?? 8,
      window: options.window ?? 200,
      minDeviation: options.minDeviation ?? Math.ceil(period / 10),
      acceptablePause: options.acceptablePause ?? 3 * period,
    };
    super(host, others, beliefs);
    this.beliefs = beliefs;
    this.deviations = deviationsAt(beliefs.threshold);
    this.computeDeadlines();
  }

  /** Call this once per period, so that the detector can notice and discount pauses of the local node. */
  awake(): void {
    if (this.noticeOwnPause() === 0) return;
    this.host.mark('own-pause-discounted');
    this.computeDeadlines();
  }

  heardFrom(node: NodeId, sentUs: Microseconds): void {
    this.awake();
    if (!this.takeIn(node, sentUs)) return;
    this.deadlines.set(node, this.deadline(this.windows.get(node)!));
    this.suspicions.trust(node);
    this.waitForThreshold();
  }

  /** Suspects every node whose deadline has passed. */
  judge(): void {
    this.awake();
    for (const [node, deadline] of this.deadlines) if (deadline <= this.host.now()) this.suspicions.suspect(node);
    this.waitForThreshold();
  }

  waitForThreshold(): void {
    let earliest = Number.POSITIVE_INFINITY;
    for (const [node, deadline] of this.deadlines) {
      if (deadline < earliest && !this.suspicions.has(node)) earliest = deadline;
    }
    if (earliest === Number.POSITIVE_INFINITY) this.host.cancelTimer('Suspicion');
    else this.host.setTimer('Suspicion', Math.max(0, earliest - this.host.now()));
  }

  private computeDeadlines(): void {
    for (const [node, window] of this.windows) this.deadlines.set(node, this.deadline(window));
  }

  private deadline(window: ArrivalWindow): Microseconds {
    const patience = meanInterval(window) + this.deviations * this.deviation(window);
    return window.lastUs + this.beliefs.acceptablePause + Math.ceil(patience);
  }

  protected deviation(window: ArrivalWindow): number {
    return Math.max(deviationOf(window), this.beliefs.minDeviation);
  }
}
