import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const chainOptions = {
  reads: {
    kind: 'choice',
    of: ['tail', 'any'],
    default: 'tail',
    about:
      'which servers serve reads: only the tail, or any server (CRAQ); a server with uncommitted updates first asks the tail for the committed version',
  },
  pingInterval: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '20ms',
    positive: true,
    about: 'interval at which a server pings the masters and reports its progress to its predecessor',
  },
  deadAfter: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'how long a master waits without a heartbeat before it declares a server or another master dead',
    delaysRecovery: true,
  },
  clockBound: {
    kind: 'drift',
    default: '1%',
    atLeast: 0,
    about: 'assumed bound on clock drift; read leases are shortened accordingly',
  },
  batch: { kind: 'count', default: 64, atLeast: 1, about: 'maximum number of updates in one message' },
} as const satisfies Fields;

export type ChainOptions = ValuesOf<typeof chainOptions> & ReplicatedOptions;

export const chainTiming: Timing<keyof typeof chainOptions> = {
  // A ping may wait for two syncs, each of up to twice the mean.
  suitedRoundTripUs: 40_000,
  timeouts: ['deadAfter'],
  intervals: ['pingInterval'],
  coverSyncs: () => ['deadAfter'],
};
