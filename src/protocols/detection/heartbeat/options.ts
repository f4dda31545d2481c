import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const DEFAULT_SHIFT_MS = 100;

export const heartbeatOptions = {
  period: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'interval between heartbeats (η in Chen, Toueg & Aguilera 2002)',
  },
  shift: {
    kind: 'duration',
    default: `${DEFAULT_SHIFT_MS}ms`,
    positive: true,
    about:
      'delay (δ) between the scheduled send time of a heartbeat and its freshness point, at which a silent peer is suspected',
    limitsRoundTrip: true,
  },
  mode: {
    kind: 'choice',
    default: 'push',
    of: ['push', 'ping'],
    about:
      'push: nodes send heartbeats, which requires synchronised clocks unless `timeout` is set; ping: nodes probe their peers and use only their local clock',
  },
  timeout: {
    kind: 'duration',
    default: null,
    positive: true,
    about:
      'selects the plain detector, which suspects a peer after this much silence, ignores `shift` and needs no synchronised clocks',
  },
} as const satisfies Fields;

export type HeartbeatOptions = ValuesOf<typeof heartbeatOptions>;

export const heartbeatTiming: Timing<keyof typeof heartbeatOptions> = {
  suitedRoundTripUs: 50_000,
  timeouts: ['shift', 'timeout'],
  intervals: ['period'],
  delays({ mode, timeout }) {
    // The plain detector times the gaps between heartbeats, which a constant delay does not lengthen.
    if (timeout != null) return 0;
    return mode === 'push' ? 1 : 2;
  },
  syncs: 0,
};
