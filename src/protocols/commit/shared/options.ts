import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

/** Options shared by both commit protocols. */
export const commitOptions = {
  voteTimeout: {
    kind: 'duration',
    default: '300ms',
    positive: true,
    about:
      'how long a coordinator waits for the participants to execute and vote before it aborts; also how long a participant waits for Prepare',
    delaysRecovery: true,
    limitsRoundTrip: 'two',
  },
  decisionTimeout: {
    kind: 'duration',
    default: '300ms',
    positive: true,
    about:
      'how long an in-doubt participant waits before it asks for the outcome; also how long a coordinator waits before it resends a decision',
    delaysRecovery: true,
  },
  lockTimeout: {
    kind: 'duration',
    default: '100ms',
    positive: true,
    about: 'how long a transaction waits for a lock before it is presumed deadlocked and aborted',
    delaysRecovery: true,
  },
  voteYes: {
    kind: 'share',
    default: '100%',
    about: 'probability that a participant votes yes on a valid transaction',
  },
} as const satisfies Fields;

export type CommitOptions = ValuesOf<typeof commitOptions> & ReplicatedOptions;

/** A lock is held for two round trips, and `lockTimeout` must outlast a few transactions that wait for the same lock. */
export const commitTiming: Timing<keyof typeof commitOptions> = {
  suitedRoundTripUs: 25_000,
  timeouts: ['voteTimeout', 'decisionTimeout', 'lockTimeout'],
  within: { lockTimeout: 'voteTimeout' },
};
