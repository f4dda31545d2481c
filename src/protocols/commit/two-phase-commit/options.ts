import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import { commitOptions } from '../shared/options.ts';

export const twoPhaseOptions = {
  ...commitOptions,
  presumed: {
    kind: 'choice',
    default: 'abort',
    of: ['abort', 'nothing'],
    about:
      '`abort` enables presumed abort; with `nothing`, the coordinator also force-writes abort records and waits for participants to acknowledge aborts',
  },
  cooperative: {
    kind: 'flag',
    default: true,
    about: 'let an in-doubt participant ask the other participants for the outcome (cooperative termination)',
  },
  initiator: {
    kind: 'choice',
    default: 'coordinator',
    of: ['coordinator', 'participant'],
    about:
      'which node initiates the commit: the coordinator, or the participant that executes last; ' +
      'a participant initiates by voting',
  },
  readOnly: {
    kind: 'flag',
    default: false,
    about:
      'let a read-only participant leave the protocol after voting, without writing a log record or taking part in the second phase',
  },
  onePhase: {
    kind: 'flag',
    default: false,
    about: 'if a transaction has only one participant, delegate the decision to that participant (one-phase commit)',
  },
  decisionRetries: {
    kind: 'count',
    default: null,
    atLeast: 0,
    about:
      'how often a coordinator resends a decision before it abandons the transaction until its next restart; by default, there is no limit',
  },
} as const satisfies Fields;

export type TwoPhaseOptions = ValuesOf<typeof twoPhaseOptions> & ReplicatedOptions;
