import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import { disconnectOption, serviceTimeOption } from '../../../core/protocol/process-options.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import type { Timing } from '../../../core/protocol/timing.ts';
import { quorumOptions } from '../shared/quorums.ts';

export const multiPaxosOptions = {
  leaderTimeout: {
    kind: 'durations',
    default: '150..300ms',
    positive: true,
    about:
      'how long a replica waits without hearing from a leader before it starts its own ballot; a new value is sampled for each wait',
    delaysRecovery: true,
    limitsRoundTrip: true,
  },
  heartbeat: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '50ms',
    positive: true,
    about: 'interval at which the leader sends heartbeats and retransmits unacknowledged proposals',
  },
  batch: {
    kind: 'count',
    default: 64,
    atLeast: 1,
    about: 'maximum number of slots in one Accept message',
  },
  pipeline: {
    kind: 'count',
    default: 16,
    atLeast: 1,
    about: 'maximum number of Accept messages in flight; further commands are queued and batched',
  },
  catchUp: {
    kind: 'count',
    default: 256,
    atLeast: 1,
    about: 'maximum number of slots in one catch-up response to a lagging replica',
  },
  snapshotEvery: {
    kind: 'count',
    default: 0,
    about: 'number of executed slots after which a replica takes a snapshot and compacts its log; 0 disables snapshots',
  },
  ...disconnectOption,
  ...serviceTimeOption,
  ...quorumOptions,
} as const satisfies Fields;

export type MultiPaxosOptions = ValuesOf<typeof multiPaxosOptions> & ReplicatedOptions;

export const multiPaxosTiming: Timing<keyof typeof multiPaxosOptions> = {
  suitedRoundTripUs: 75_000,
  timeouts: ['leaderTimeout'],
  intervals: ['heartbeat'],
};
