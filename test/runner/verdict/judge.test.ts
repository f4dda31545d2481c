import { expect, it } from 'vitest';
import { givesOnlyNote, isFailure, judge, type Result } from '../../../src/runner/liveness/judge.js';
import type { Obligation, ObligationEvidence, Stop } from '../../../src/runner/liveness/obligation.js';

const promised: Obligation = { property: 'progress', source: 'promised', hasDeadline: true };
const OBLIGATIONS = {
  promised,
  untimed: { ...promised, hasDeadline: false },
  listed: { ...promised, source: 'listed' },
  implied: { ...promised, source: 'implied' },
  expected: { ...promised, isExpected: true },
  trial: { ...promised, isTrial: true },
} satisfies Record<string, Obligation>;

/** ObligationEvidence without details is given by its kind. */
type Given = ObligationEvidence | Exclude<ObligationEvidence['kind'], 'met' | 'retried' | 'stopped'>;

const met: ObligationEvidence = { kind: 'met', tookUs: 1 };
const retried = (hasLostOnlyKeys: boolean): ObligationEvidence => ({ kind: 'retried', hasLostOnlyKeys });
const stop = (given: Partial<Stop> = {}): Stop => ({
  kind: 'stopped',
  isDeclared: false,
  tolerance: 'tolerated',
  ...given,
});

/** The complete rule for liveness. The first row that applies decides. docs/reference/liveness.md has the common rows. */
const ROWS = {
  1: 'a real program missed a deadline or stopped, but needed something that is not simulated',
  2: 'there was nothing to check',
  3: 'the scenario did not set the deadline, which repeats an interrupted one or tests an entry without `after`',
  4: 'another fault interrupted the deadline',
  5: 'the run ended before the deadline, and the property had not held yet',
  6: 'the property held in time, but only well into the extra time',
  7: 'the default `progress` missed its deadline only for keys that a permanent fault has made unavailable',
  8: 'the property missed its deadline, or did not keep holding',
  9: 'the extra time ended before all operations had been retried',
  10: 'the extra time left out a part of the check',
  11: 'a detector was wrong only in a guessed quiet time',
  12: 'nothing stopped, apart from lost nodes',
  13: '`mayStop` allows the stop, or the permanent faults exceed what the protocol tolerates',
  14: 'a server ignores clients, and some server does so without faults too',
  15: 'other servers hide the stop, the clients gave up, or the operation never works even without faults',
  16: 'the property is implied or the servers reject requests, and the same seed stops without faults too',
  17: 'an operation stopped because the servers reject it',
  18: 'anything else stopped, for example because requests get no response',
} as const;

it.each<[row: keyof typeof ROWS, keyof typeof OBLIGATIONS, readonly Given[], Result]>([
  [1, 'listed', ['missed', 'not-simulated'], 'simulator-gap'],
  [1, 'listed', [stop(), 'not-simulated'], 'simulator-gap'],
  [2, 'listed', ['interrupted', 'idle'], 'idle'],
  [3, 'trial', ['missed'], 'undecided'],
  [3, 'trial', ['interrupted', 'missed'], 'idle'],
  [3, 'trial', [met], 'idle'],
  [4, 'listed', ['interrupted', met], 'met-despite-fault'],
  [4, 'listed', ['interrupted', 'missed'], 'waived'],
  [4, 'listed', ['interrupted', 'unchecked'], 'waived'],
  [4, 'listed', ['interrupted', 'unreached'], 'waived'],
  [5, 'listed', ['unreached'], 'unreached'],
  [6, 'promised', ['missed', 'recovered'], 'needed-more-time'],
  [7, 'promised', ['missed', retried(true)], 'lost-keys'],
  [8, 'listed', ['missed', retried(true)], 'late'],
  [8, 'promised', ['missed', retried(false)], 'late'],
  [8, 'expected', ['missed'], 'late'],
  [8, 'promised', ['missed'], 'overdue'],
  [8, 'listed', [met, 'missed'], 'overdue'],
  [9, 'promised', ['unfinished'], 'undecided'],
  [9, 'implied', ['unfinished'], 'not-covered'],
  [10, 'listed', ['left-out'], 'not-covered'],
  [11, 'listed', ['wrong-much-later'], 'probable-mistake'],
  [12, 'listed', [met], 'met'],
  [13, 'listed', [stop({ isDeclared: true })], 'may-stop'],
  [13, 'listed', [stop({ tolerance: 'exceeded' })], 'may-stop'],
  [14, 'listed', [stop({ isUnconfirmed: true }), 'control-ignores-clients'], 'same-in-control'],
  [15, 'listed', [stop({ isUnconfirmed: true })], 'undeclared-stop'],
  [15, 'listed', [stop({ isWhole: true }), 'control-never-works'], 'undeclared-stop'],
  [16, 'implied', [stop({ isGuessed: true })], 'undeclared-stop'],
  [16, 'implied', [stop({ isTotal: true }), 'control-no-better'], 'undecided'],
  [16, 'promised', [stop({ isRejected: true, isWhole: true }), 'control-no-better'], 'undeclared-stop'],
  [17, 'listed', [stop({ isRejected: true, isWhole: true }), 'control-no-better'], 'stopped-working'],
  [17, 'promised', [stop({ isRejected: true, isWhole: true })], 'stopped-working'],
  [17, 'listed', [stop({ isRejected: true })], 'undeclared-stop'],
  [17, 'listed', [stop({ isRejected: true, isWhole: true, tolerance: 'unknown' })], 'undeclared-stop'],
  [18, 'promised', [stop({ isGuessed: true })], 'stopped-working'],
  [18, 'implied', [stop()], 'stopped-working'],
  [18, 'implied', [stop({ tolerance: 'unknown', isTotal: true })], 'undeclared-stop'],
  [18, 'listed', [stop({ tolerance: 'unknown' })], 'undeclared-stop'],
  [18, 'listed', [stop({ tolerance: 'unknown', isWhole: true })], 'stopped-working'],
  [18, 'promised', [stop({ tolerance: 'unknown', isWhole: true })], 'undeclared-stop'],
  [18, 'promised', [stop({ tolerance: 'unknown', isTotal: true })], 'stopped-working'],
  [18, 'untimed', [stop({ tolerance: 'unknown', isTotal: true })], 'undeclared-stop'],
])('row %i: an obligation (%s) with the evidence %j is %s', (row, name, given, result) => {
  const evidence = given.map((each): ObligationEvidence => (typeof each === 'string' ? { kind: each } : each));
  const record = { obligation: OBLIGATIONS[name], evidence };
  expect(judge(record), ROWS[row]).toBe(result);
  expect(isFailure(record)).toBe(['overdue', 'late', 'stopped-working'].includes(result));
  expect(givesOnlyNote(record)).toBe(
    ['may-stop', 'same-in-control', 'needed-more-time', 'not-covered'].includes(result),
  );
});
