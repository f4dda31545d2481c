import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const quorumOptions = {
  replicas: { kind: 'count', default: 3, atLeast: 1, about: 'number of nodes that store each key (N)' },
  read: { kind: 'count', default: 2, atLeast: 1, about: 'number of replicas that must respond to a read (R)' },
  write: { kind: 'count', default: 2, atLeast: 1, about: 'number of replicas that must acknowledge a write (W)' },
  writeBack: {
    kind: 'flag',
    default: true,
    about:
      'make a read write its result back to a write quorum before it returns, unless a write quorum is already known to have that value; if this option is disabled, reads return immediately and repair stale replicas afterwards',
  },
  sloppy: {
    kind: 'flag',
    default: false,
    about: 'use fallback nodes in place of unresponsive replicas, with hinted handoff',
  },
  retryTimeout: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '50ms',
    positive: true,
    about:
      'how long a coordinator waits for a response before it retries; with `sloppy`, it then also contacts a fallback node',
  },
} as const satisfies Fields;

export type QuorumOptions = ValuesOf<typeof quorumOptions>;

export const quorumTiming: Timing<keyof typeof quorumOptions> = {
  suitedRoundTripUs: 40_000,
  timeouts: ['retryTimeout'],
};
