import type { Model } from '../../../core/models/model.ts';
import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const loadBalancerOptions = {
  policy: {
    kind: 'choice',
    default: 'round-robin',
    of: ['round-robin', 'weighted', 'random', 'least-loaded', 'two-choices', 'hash'],
    about:
      'how the next server is chosen: round robin, round robin by `weight`, at random, fewest outstanding requests, fewest ' +
      'outstanding requests in a random sample, or the hash of the key',
  },
  choices: {
    kind: 'count',
    default: 2,
    atLeast: 1,
    about: 'number of servers that `two-choices` samples',
    onlyWith: { policy: ['two-choices'] },
  },
  weight: {
    kind: 'count',
    default: 1,
    atLeast: 1,
    about: 'relative weight of a server; a server of weight 2 gets twice the requests of a server of weight 1',
    onlyWith: { policy: ['weighted'] },
  },
  workers: { kind: 'count', default: 4, atLeast: 1, about: 'number of requests that a server processes concurrently' },
  queue: {
    kind: 'count',
    default: 50,
    about: 'number of requests that can wait at a server; further requests are rejected',
  },
  service: { kind: 'durations', default: '5..15ms', about: 'time that a server needs to process one request' },
  interval: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'interval between health checks; a check that gets no response within this interval fails',
    limitsRoundTrip: true,
  },
  fall: {
    kind: 'count',
    default: 3,
    atLeast: 1,
    about: 'number of consecutive failed checks after which a server is unhealthy',
  },
  rise: {
    kind: 'count',
    default: 2,
    atLeast: 1,
    about: 'number of consecutive successful checks after which a server is healthy again',
  },
  check: {
    kind: 'choice',
    default: 'shallow',
    of: ['shallow', 'deep'],
    about: 'whether a server responds to a health check immediately or queues it like a request',
  },
  panic: {
    kind: 'share',
    default: '50%',
    about: 'panic threshold: if the fraction of healthy servers falls below this value, all servers receive requests',
  },
  slowStart: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '0',
    about: 'period over which traffic to a returning server ramps up; 0 disables slow start',
  },
  drain: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '100ms',
    positive: true,
    about:
      'minimum drain time of a removed server; after this time, the server leaves as soon as it has no outstanding requests',
  },
  ttl: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '2s',
    about: 'how long clients cache the balancer address that DNS returned',
  },
} as const satisfies Fields;

export type LoadBalancerOptions = ValuesOf<typeof loadBalancerOptions> & {
  /** The workload's data model, or null if there are no clients. */
  readonly model: Model | null;
};

export const loadBalancerTiming: Timing<keyof typeof loadBalancerOptions> = {
  suitedRoundTripUs: 50_000,
  timeouts: ['interval', 'drain'],
};
