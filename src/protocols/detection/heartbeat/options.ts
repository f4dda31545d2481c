import type { Fields, ValuesOf } from '../../../options/fields.js';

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
