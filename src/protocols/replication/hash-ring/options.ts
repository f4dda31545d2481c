import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const hashRingOptions = {
  placement: {
    kind: 'choice',
    of: ['ring', 'modulo', 'rendezvous'],
    default: 'ring',
    about:
      'how replicas are chosen: the next nodes on a hash ring (Karger), the hash modulo the number of nodes, or rendezvous hashing (Thaler & Ravishankar)',
  },
  virtualNodes: {
    kind: 'count',
    default: 8,
    atLeast: 1,
    atMost: 1000,
    about: 'number of tokens per node on the ring (V)',
    onlyWith: { placement: ['ring'] },
  },
  replicas: { kind: 'count', default: 3, atLeast: 1, about: 'number of nodes that store each key (N)' },
  ranges: {
    kind: 'count',
    default: 64,
    atLeast: 1,
    atMost: 4096,
    about: 'number of equal ranges in the hash space (Q); data moves one whole range at a time',
  },
  copyTime: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '1ms',
    about: 'time that a node needs to load the data of one newly assigned range; a node loads one range at a time',
  },
  pingInterval: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '20ms',
    positive: true,
    about: 'interval at which nodes ping the coordinator and the coordinator checks whether to rebalance',
  },
  deadAfter: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'how long the coordinator waits without a heartbeat before it declares a node dead and reassigns its ranges',
    delaysRecovery: true,
  },
  retryTimeout: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '50ms',
    positive: true,
    about: 'how long an owner waits for a response before it retransmits a request',
  },
} as const satisfies Fields;

export type HashRingOptions = ValuesOf<typeof hashRingOptions> & ReplicatedOptions;

export const hashRingTiming: Timing<keyof typeof hashRingOptions> = {
  suitedRoundTripUs: 50_000,
  timeouts: ['deadAfter', 'retryTimeout'],
  intervals: ['pingInterval'],
  coverSyncs: () => ['deadAfter'],
};
