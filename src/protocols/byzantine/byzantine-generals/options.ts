import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const generalsOptions = {
  messages: {
    kind: 'choice',
    default: 'oral',
    of: ['oral', 'signed'],
    about:
      'the algorithm: `oral` is OM(m), in which a traitor can alter the messages that it relays, and `signed` is SM(m)',
  },
  traitors: {
    kind: 'count',
    default: 1,
    atLeast: 0,
    atMost: 3,
    about: 'number of traitors to tolerate (m), which is also the number of times that each message is relayed',
  },
  order: { kind: 'choice', default: 'attack', of: ['attack', 'retreat'], about: 'the order that the commander gives' },
  round: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '50ms',
    positive: true,
    about: 'length of a synchronous round; a message that takes longer is treated as missing',
    limitsRoundTrip: true,
  },
} as const satisfies Fields;

export type GeneralsOptions = ValuesOf<typeof generalsOptions>;

export const generalsTiming: Timing<keyof typeof generalsOptions> = {
  suitedRoundTripUs: 25_000,
  timeouts: ['round'],
  delays: () => 1,
  syncs: 0,
};
