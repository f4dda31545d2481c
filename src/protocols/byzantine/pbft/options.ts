import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const pbftOptions = {
  viewChangeTimeout: {
    kind: 'duration',
    default: '150ms',
    positive: true,
    about:
      'how long a backup waits for a request to execute before it starts a view change; the timeout doubles after each unsuccessful view',
    delaysRecovery: true,
  },
  progress: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '50ms',
    positive: true,
    about: 'interval at which replicas report their progress, so that peers can retransmit lost messages',
  },
  checkpoint: {
    kind: 'count',
    default: 64,
    atLeast: 1,
    about:
      'number of requests between checkpoints; each checkpoint allows the log to be truncated, and up to twice this many requests may be in flight',
  },
} as const satisfies Fields;

export type PbftOptions = ValuesOf<typeof pbftOptions> & ReplicatedOptions;

export const pbftTiming: Timing<keyof typeof pbftOptions> = {
  // A backup waits for four messages in a row, each of which may take twice the mean.
  suitedRoundTripUs: 35_000,
  timeouts: ['viewChangeTimeout'],
  intervals: ['progress'],
  // A request is written in each of its three phases, and when it is executed.
  syncs: 4,
};
