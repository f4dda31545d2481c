import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { Timing } from '../../../core/protocol/timing.ts';
import type { Microseconds } from '../../../core/sim/message.ts';

export const diagnosisOptions = {
  model: {
    kind: 'choice',
    default: 'pmc',
    of: ['pmc', 'comparison', 'adaptive'],
    about:
      'the diagnosis model: `pmc` finds the set of faulty nodes that explains all test results, `comparison` has each node ' +
      'compare all outputs itself, and `adaptive` trusts the first node that passes a test',
  },
  testers: {
    kind: 'count',
    default: null,
    atLeast: 1,
    about:
      'number of testers per node (t), and so of faults tolerated; defaults to the largest number below half the nodes',
    onlyWith: { model: ['pmc'] },
  },
  round: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'interval between test rounds; a round starts whenever the wall clock reaches a multiple of this interval',
    delaysRecovery: true,
  },
  wait: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '25ms',
    positive: true,
    about: 'how long a tester waits for a response before the test fails',
    limitsRoundTrip: true,
  },
} as const satisfies Fields;

export type DiagnosisOptions = ValuesOf<typeof diagnosisOptions>;

/** A round must be long enough for both the test outputs and the Findings messages to arrive. */
export function roundLength({ round, wait }: DiagnosisOptions): Microseconds {
  return Math.max(round, 2 * wait);
}

export const diagnosisTiming: Timing<keyof typeof diagnosisOptions> = {
  suitedRoundTripUs: 12_000,
  timeouts: ['round', 'wait'],
  syncs: 0,
};
