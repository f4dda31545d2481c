import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const phiAccrualOptions = {
  period: { kind: 'duration', default: '100ms', positive: true, about: 'interval between heartbeats' },
  threshold: {
    kind: 'number',
    default: 8,
    atLeast: 0.5,
    atMost: 300,
    about:
      'suspicion level (φ) at which a node is suspected; a threshold of 8 corresponds to a false positive probability of 10^-8',
  },
  window: {
    kind: 'count',
    default: 200,
    atLeast: 2,
    about: 'number of recent heartbeat intervals used for the estimate',
  },
  minDeviation: {
    kind: 'duration',
    default: null,
    positive: true,
    about: 'lower bound on the estimated standard deviation; the default is one tenth of `period`, as in Akka',
  },
  acceptablePause: {
    kind: 'duration',
    default: null,
    about:
      'additional silence to tolerate, such as a garbage collection pause; the default is three periods, as in Akka',
  },
} as const satisfies Fields;

export type PhiAccrualOptions = ValuesOf<typeof phiAccrualOptions>;

export const phiAccrualTiming: Timing<keyof typeof phiAccrualOptions> = {
  suitedRoundTripUs: 200_000,
  timeouts: ['minDeviation', 'acceptablePause'],
  intervals: ['period'],
  delays: () => 1,
  syncs: 0,
};
