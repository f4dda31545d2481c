import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import { serviceTimeOption } from '../../../core/protocol/process-options.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

/** The option names follow ZooKeeper. The default times are much shorter than ZooKeeper's and have different ratios. */
export const zabOptions = {
  reads: {
    kind: 'choice',
    of: ['sync', 'local'],
    default: 'sync',
    about:
      "how a server serves reads: `sync` first catches up to the leader's commit index, which is linearizable; `local` reads local state, " +
      'but never a state older than the client has already seen',
  },
  tickTime: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '50ms',
    positive: true,
    about: "interval between the leader's pings, and between retransmissions of unacknowledged messages",
  },
  syncLimit: {
    kind: 'duration',
    default: '200ms',
    positive: true,
    about: 'timeout after which a follower abandons a silent leader, and a leader without a quorum steps down',
    delaysRecovery: true,
  },
  initLimit: {
    kind: 'duration',
    default: '400ms',
    positive: true,
    about: 'time limit for discovery and synchronisation, after which a server starts a new election',
    limitsRoundTrip: true,
    delaysRecovery: true,
  },
  finalizeWait: {
    kind: 'duration',
    default: '15ms',
    about: 'how long a server waits for a better vote after a quorum has agreed with its current vote',
    delaysRecovery: true,
  },
  electionBackoff: {
    kind: 'duration',
    default: null,
    positive: true,
    about:
      'as in ZooKeeper, repeat a vote after `finalizeWait` and then at doubling intervals up to this limit, instead of once per `tickTime`',
    delaysRecovery: true,
  },
  closeOnStepDown: {
    kind: 'flag',
    default: false,
    about:
      'as in ZooKeeper, make followers abandon a leader as soon as it steps down, and count its vote only if it can hear them',
  },
  leaderWaitsForDisk: {
    kind: 'flag',
    default: true,
    about:
      "hold back a leader's pings, commits and responses until its own writes are durable; if it is off, a leader with a hung disk keeps serving",
  },
  batch: { kind: 'count', default: 64, atLeast: 1, about: 'maximum number of transactions in one Propose message' },
  snapshotEvery: {
    kind: 'count',
    default: 0,
    about:
      'number of applied transactions after which a server takes a snapshot and compacts its history; 0 disables snapshots',
  },
  ...serviceTimeOption,
} as const satisfies Fields;

export type ZabOptions = ValuesOf<typeof zabOptions> & ReplicatedOptions;

export const zabTiming: Timing<keyof typeof zabOptions> = {
  suitedRoundTripUs: 50_000,
  timeouts: ['syncLimit', 'initLimit', 'finalizeWait', 'electionBackoff'],
  intervals: ['tickTime'],
};
