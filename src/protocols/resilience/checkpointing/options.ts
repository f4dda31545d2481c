import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const checkpointingOptions = {
  method: {
    kind: 'choice',
    default: 'coordinated',
    of: ['coordinated', 'uncoordinated', 'logging'],
    about:
      'the recovery method: Chandy-Lamport snapshots, independent checkpoints, or independent checkpoints with message logging; with logging, a crashed process can recover without rolling back the others',
  },
  interval: {
    kind: 'durations',
    default: '50ms',
    positive: true,
    about: 'how long a process works between checkpoints; no checkpoints are taken before the first payment',
  },
  save: {
    kind: 'durations',
    default: '1..3ms',
    about: 'time to save a checkpoint, during which the process is blocked',
  },
  load: {
    kind: 'durations',
    default: '1..3ms',
    about: 'time to load a checkpoint',
  },
  retry: {
    kind: 'duration',
    default: '30ms',
    positive: true,
    delaysRecovery: true,
    about: 'retransmission interval for unacknowledged messages',
  },
} as const satisfies Fields;

export type CheckpointingOptions = ValuesOf<typeof checkpointingOptions>;

export const checkpointingTiming: Timing<keyof typeof checkpointingOptions> = {
  suitedRoundTripUs: 30_000,
  timeouts: ['retry'],
};
