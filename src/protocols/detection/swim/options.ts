import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

export const swimOptions = {
  period: {
    kind: 'duration',
    default: '200ms',
    positive: true,
    about: 'length of the protocol period, during which each member probes one peer',
    limitsRoundTrip: true,
  },
  timeout: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '60ms',
    positive: true,
    about:
      'how long a member waits for the reply to a direct probe before it requests indirect probes; should be shorter than the protocol period',
  },
  indirect: { kind: 'count', default: 3, about: 'number of members asked to probe indirectly (k)' },
  suspicion: {
    kind: 'count',
    default: 3,
    atMost: 100,
    about:
      'number of periods within which a suspected member must refute the suspicion; if it is 0, the member is declared dead immediately',
  },
  probing: {
    kind: 'choice',
    default: 'round-robin',
    of: ['random', 'round-robin'],
    about:
      'how probe targets are chosen: round-robin over a shuffled list, which bounds the detection time (section 4.3), or at random',
  },
  gossip: {
    kind: 'number',
    default: 3,
    atLeast: 0.1,
    about: 'retransmission multiplier λ; each member gossips each update λ × ln n times',
  },
  piggyback: {
    kind: 'count',
    default: 20,
    atLeast: 1,
    about: 'maximum number of updates piggybacked on one message (memberlist sends as many as fit in 1400 bytes)',
  },
  localHealth: {
    kind: 'count',
    default: 0,
    atMost: 100,
    about:
      "maximum value of the Lifeguard local health score, which rises when a member's probes fail or the member is suspected. `period` and `timeout` are multiplied by one plus the score. A value of 7 matches memberlist's maximum multiplier of 8, and a value of 0 matches the SWIM paper",
  },
  rejoin: {
    kind: 'flag',
    default: true,
    about:
      'allow a member that was declared dead to rejoin with a higher incarnation number, as in memberlist; in the paper, death is final',
  },
  reconnect: {
    kind: 'count',
    default: 1,
    atLeast: 1,
    about:
      'number of periods between pings to a member that was declared dead; as in Serf, these pings reunite the group after a network partition heals',
    onlyWith: { rejoin: [true] },
  },
} as const satisfies Fields;

export type SwimOptions = ValuesOf<typeof swimOptions>;

export const swimTiming: Timing<keyof typeof swimOptions> = {
  suitedRoundTripUs: 30_000,
  timeouts: ['period', 'timeout'],
  syncs: 0,
};
