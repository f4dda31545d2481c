import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import { HeartbeatDetector } from './heartbeat.ts';

/** Uses one fiftieth of the configured `shift` or `timeout`, so many heartbeats miss their deadline. */
class TimeoutTooShort extends HeartbeatDetector {
  protected override shift(): Microseconds {
    return Math.floor(this.options.shift / 50);
  }

  protected override timeout(): Microseconds {
    return Math.ceil(super.timeout() / 50);
  }
}

export const heartbeatBugs: readonly BugDefinition[] = [
  {
    name: 'timeout-too-short',
    about:
      'The timeout is shorter than the period plus the 99th percentile of message delay, so live nodes are suspected repeatedly.',
    source:
      'Chen, Toueg & Aguilera 2002, section 5. The shift parameter bounds the message delay that the detector tolerates.',
    caughtBy: 'eventual-strong-accuracy',
    node: TimeoutTooShort,
  },
];
