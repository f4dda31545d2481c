import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';
import { quorumOptions } from '../shared/quorums.ts';

export const paxosOptions = {
  proposers: {
    kind: 'count',
    default: 2,
    atLeast: 1,
    about:
      'number of nodes that propose a value, starting with the first node; applies only if `nodes` is a single number, not a count per role',
  },
  start: {
    kind: 'durations',
    mayDelayRecovery: true,
    default: '0..20ms',
    about: 'how long a proposer waits after starting or restarting before its first ballot',
  },
  timeout: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'how long a proposer waits for a quorum of replies before it starts a higher ballot',
    delaysRecovery: true,
    limitsRoundTrip: true,
  },
  backoff: {
    kind: 'durations',
    mayDelayRecovery: true,
    default: '10..100ms',
    about: 'how long a preempted proposer waits before it starts a higher ballot',
  },
  backoffGrowth: {
    kind: 'count',
    default: 8,
    atLeast: 1,
    atMost: 100,
    about:
      'maximum backoff multiplier; the backoff doubles after each rejection up to this multiple of its initial value, so a value of 1 keeps the backoff constant',
  },
  learnTimeout: {
    kind: 'duration',
    default: '200ms',
    positive: true,
    about: 'interval at which a node that has not learned the decision requests it from its peers',
    delaysRecovery: true,
  },
  ...quorumOptions,
} as const satisfies Fields;

export type PaxosOptions = ValuesOf<typeof paxosOptions> & {
  /** The value that each node proposes, if `given` names any. The `$` leaves the plain name to derived protocols. */
  readonly $proposals?: readonly (string | null)[];
};

/** Whether a node without a fixed role is a proposer. */
export function proposes({ proposers, $proposals }: PaxosOptions, node: number): boolean {
  return $proposals === undefined ? node < proposers : $proposals[node] != null;
}

export function proposalOf({ $proposals }: PaxosOptions, node: number): string {
  return $proposals?.[node] ?? `value-${node + 1}`;
}

export const paxosTiming: Timing<keyof typeof paxosOptions> = {
  suitedRoundTripUs: 50_000,
  timeouts: ['timeout', 'backoff', 'learnTimeout', 'start'],
  isLeaderless: true,
};
