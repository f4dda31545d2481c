import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import { AccrualDetector } from '../shared/accrual-detector.ts';
import { type ArrivalWindow, deviationOf } from '../shared/arrival-window.ts';
import { PhiAccrual } from './phi-accrual.ts';

/** Records the gap caused by an outage as a normal interval. */
class OutageInWindow extends PhiAccrual {
  protected override readonly detector = new (class extends AccrualDetector {
    protected override endsOutage(): boolean {
      return false;
    }
  })(this.host, this.peers, this.options);
}

/** Omits the lower bound on the standard deviation. */
class NoMinimumDeviation extends PhiAccrual {
  protected override readonly detector = new (class extends AccrualDetector {
    protected override deviation(window: ArrivalWindow): number {
      return deviationOf(window);
    }
  })(this.host, this.peers, this.options);
}

/** Mistakes a pause of the local node for silence from its peers. */
class OwnPauseCounted extends PhiAccrual {
  protected override readonly detector = new (class extends AccrualDetector {
    override noticeOwnPause(): Microseconds {
      return 0;
    }
  })(this.host, this.peers, this.options);
}

export const phiAccrualBugs: readonly BugDefinition[] = [
  {
    name: 'outage-in-window',
    about:
      'The heartbeat gap caused by an outage is added to the sampling window and inflates the estimated interval, so the next crash is detected far too late.',
    source:
      'Hayashibara et al. 2004, section 4. The sampling window holds the heartbeat intervals of a running process.',
    caughtBy: 'strong-completeness',
    node: OutageInWindow,
  },
  {
    name: 'no-minimum-deviation',
    about:
      'The standard deviation has no lower bound, so after a stable period any small delay causes a false positive.',
    source: 'Akka, PhiAccrualFailureDetector: min-std-deviation',
    caughtBy: 'eventual-strong-accuracy',
    node: NoMinimumDeviation,
  },
  {
    name: 'own-pause-counted',
    about:
      'A node counts its own pause as silence from all peers, which inflates every estimate, so the next crash is detected far too late.',
    source: 'Dadgar, Phillips & Currey, "Lifeguard: Local Health Awareness for More Accurate Failure Detection", 2017',
    caughtBy: 'strong-completeness',
    node: OwnPauseCounted,
  },
];
