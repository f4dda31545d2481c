import { defineProtocol } from 'splitbrain';
import protocol, { Broker } from '../in-sync.js';

/** Planted bug: a follower truncates its log to its own high watermark when it learns of a new leader. */
class TruncatingBroker extends Broker {
  follow() {
    this.log.truncate(this.watermark);
    super.follow();
  }
}

/**
 * Planted bug: the leader does not wait for a follower that it has proposed for the ISR until the controller
 * confirms the change.
 */
class HastyBroker extends Broker {
  electable() {
    return this.assignment.value.isr;
  }
}

export default defineProtocol({
  ...protocol,
  bugs: [
    {
      name: 'truncates-to-watermark',
      about: 'A follower truncates its log to its own high watermark when it learns of a new leader.',
      source: 'in-sync.js',
      caughtBy: 'state-machine-safety',
      node: { broker: TruncatingBroker },
    },
    {
      name: 'ignores-pending-expansion',
      about:
        'The leader does not wait for a follower that it has proposed for the ISR until the controller confirms the change.',
      source: 'in-sync.js',
      caughtBy: 'state-machine-safety',
      node: { broker: HastyBroker },
    },
  ],
});
