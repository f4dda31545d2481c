import type { Fields, ValuesOf } from '../../../options/fields.js';

export const heartbeatOptions = {
  period: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'interval between heartbeats (η in Chen, Toueg & Aguilera 2002)',
  },
  shift: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about:
      'delay (δ) between the scheduled send time of a heartbeat and its freshness point, which is the deadline for suspecting a silent peer',
  },
  mode: {
    kind: 'choice',
    default: 'push',
    of: ['push', 'ping'],
    about:
      'push: nodes send heartbeats, which requires synchronised clocks; ping: nodes probe their peers and use only their local clock',
  },
} as const satisfies Fields;

export type HeartbeatOptions = ValuesOf<typeof heartbeatOptions>;
