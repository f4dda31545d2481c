// The laws that each common metric obeys. Tests check them over generated scenarios.

/** For each law, `true` if a metric obeys it, and otherwise the reason why it does not. */
export interface Laws {
  /** A fault's own length is never part of a time that the system needs after it. */
  readonly faultLength: true | string;
  /** A bound that is missed does not pass silently when a harmless fault is added. */
  readonly harmlessFault: true | string;
  /** A rate without faults agrees with the same scenario without its faults, and no rate exceeds the offered load. */
  readonly rate: true | string;
  /** A system that is made slower never gets a better recovery figure beyond chance. */
  readonly slowerSystem: true | string;
}

const SPANS_FAULT = 'it measures a whole wait, which lasts as long as a fault that the system cannot mask';

const REACTION: Laws = { faultLength: true, harmlessFault: true, rate: 'it is no rate of events', slowerSystem: true };
const WAIT: Laws = { ...REACTION, faultLength: SPANS_FAULT };
const DESCRIPTION: Laws = {
  ...REACTION,
  faultLength: 'it is no time after a fault',
  slowerSystem: 'it is no recovery figure',
};
const RATE: Laws = { ...DESCRIPTION, rate: true };

const GROUPS: readonly (readonly [Laws, readonly string[]])[] = [
  [
    REACTION,
    [
      'catch-up-time',
      'quorum-to-decision-time',
      'detection-time',
      'detection-time.last',
      'detection-time.dead',
      'failover-time.detection',
      'goodput-recovery-time',
    ],
  ],
  [
    WAIT,
    [
      'failover-time',
      'election-time',
      'leaderless-time',
      'recovery-time',
      'recovery-time.leader',
      'recovery-time.other',
      'unavailability',
      'longest-outage',
      'client-outage',
      'total-outage',
      'total-outage.per-fault',
      'redundancy-time',
      'decision-time',
      'in-doubt-time',
      'in-doubt-time.longest',
      'blocked-time',
      'lock-hold-time',
    ],
  ],
  [
    { ...WAIT, slowerSystem: 'a longer timeout starts its clock later' },
    ['duel-time', 'mistake-duration', 'split-brain-time', 'failover-time.promotion', 'failover-time.redirect'],
  ],
  [{ ...DESCRIPTION, slowerSystem: true }, ['available-time', 'first-leader-time', 'start-up-time']],
  [{ ...DESCRIPTION, slowerSystem: 'the default `progress` bound grows with the timeouts' }, ['fault-tolerance']],
  [
    RATE,
    [
      'throughput',
      'goodput',
      'throughput.without-faults',
      'operation-latency.without-faults',
      'abort-rate.without-faults',
      'mistake-rate.without-faults',
    ],
  ],
  [{ ...RATE, rate: 'a short fault may coincide with a burst of responses' }, ['throughput.during-fault']],
  [
    { ...RATE, rate: 'it includes the faults, and no client offers it' },
    ['abort-rate', 'abort-rate.during-fault', 'mistake-rate', 'mistake-rate.during-fault', 'message-rate'],
  ],
  [
    DESCRIPTION,
    [
      'availability',
      'refusal-rate',
      'lost-writes',
      'operation-latency',
      'operation-latency.during-fault',
      'leader-changes',
      'split-vote',
      'terms-per-failover',
      'spurious-elections',
      'ballots-to-decide',
      'mistake-recurrence',
      'query-accuracy',
      'stable-latency',
      'ok-fraction',
      'transaction-time',
      'transaction-time.request',
      'transaction-time.execute',
      'transaction-time.decide',
      'transaction-time.commit',
    ],
  ],
  [
    { ...DESCRIPTION, harmlessFault: 'it is a cost, and a node that is stopped costs nothing' },
    [
      'messages-per-operation',
      'heartbeats-per-operation',
      'syncs-per-operation',
      'msgs-per-op',
      'messages-per-decision',
      'messages-per-transaction',
      'acknowledgements-per-transaction',
      'forced-writes-to-decide',
      'forced-writes-per-transaction',
    ],
  ],
];

/** Returns undefined for a protocol's own metric. */
export function lawsOf(metric: string): Laws | undefined {
  return GROUPS.find(([, names]) => names.includes(metric))?.[0];
}

export function mayIncludeFault(metric: string): boolean {
  return lawsOf(metric)?.faultLength === SPANS_FAULT;
}
