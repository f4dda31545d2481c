import { expect, it } from 'vitest';
import { givesOnlyNote, isFailure, judge, type Result } from '../../../../src/core/runner/liveness/judge.ts';
import type { Obligation, ObligationEvidence, Stop } from '../../../../src/core/runner/liveness/obligation.ts';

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
type Given = ObligationEvidence | Exclude<ObligationEvidence['kind'], 'met' | 'stopped'>;

const met: ObligationEvidence = { kind: 'met', tookUs: 1 };
const guess: ObligationEvidence = { kind: 'missed', isGuess: true };
const late: ObligationEvidence = { kind: 'recovered', isLate: true };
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
  6: 'nothing shows whether the property held in time',
  7: 'the property held, but only after the end of the run or after its limit',
  8: 'the property missed its deadline, or did not keep holding',
  9: 'nothing stopped, apart from lost nodes',
  10: '`mayStop` allows the stop, or the permanent faults exceed what the protocol tolerates',
  11: 'a server ignores clients, and some server does so without faults too',
  12: 'other servers hide the stop, the clients gave up, or the operation never works even without faults',
  13: 'the property is implied or the servers reject requests, and the same seed stops without faults too',
  14: 'anything else stopped',
} as const;

it.each<[row: keyof typeof ROWS, keyof typeof OBLIGATIONS, readonly Given[], Result]>([
  [1, 'listed', ['missed', 'not-simulated'], 'simulator-gap'],
  [1, 'listed', [stop(), 'not-simulated'], 'simulator-gap'],
  [2, 'promised', [guess, 'idle'], 'idle'],
  [2, 'listed', ['interrupted', 'idle'], 'idle'],
  [3, 'trial', ['missed'], 'undecided'],
  [3, 'trial', ['interrupted', 'missed'], 'idle'],
  [3, 'trial', [met], 'idle'],
  [4, 'listed', ['interrupted', met], 'met-despite-fault'],
  [4, 'listed', ['interrupted', 'missed'], 'waived'],
  [4, 'listed', ['interrupted', 'unchecked'], 'waived'],
  [4, 'listed', ['interrupted', 'unreached'], 'waived'],
  [5, 'listed', ['unreached'], 'unreached'],
  [6, 'promised', ['unknown'], 'undecided'],
  [6, 'promised', [guess, 'unknown'], 'undecided'],
  [6, 'implied', ['unknown'], 'not-covered'],
  [7, 'promised', [guess, 'recovered'], 'needed-more-time'],
  [7, 'promised', [guess, late], 'slow-recovery'],
  [7, 'expected', [guess, late], 'late'],
  [8, 'promised', [guess, 'confirmed'], 'late'],
  [8, 'expected', ['missed'], 'late'],
  [8, 'expected', [guess], 'overdue'],
  [8, 'promised', ['missed'], 'overdue'],
  [8, 'listed', [met, 'missed'], 'overdue'],
  [9, 'listed', [met], 'met'],
  [10, 'listed', [stop({ isDeclared: true })], 'may-stop'],
  [10, 'listed', [stop({ tolerance: 'exceeded' })], 'may-stop'],
  [11, 'listed', [stop({ isUnconfirmed: true }), 'control-ignores-clients'], 'same-in-control'],
  [12, 'listed', [stop({ isUnconfirmed: true })], 'undeclared-stop'],
  [12, 'listed', [stop({ isWhole: true }), 'control-never-works'], 'undeclared-stop'],
  [13, 'implied', [stop({ isGuessed: true })], 'undeclared-stop'],
  [13, 'implied', [stop({ isTotal: true }), 'control-no-better'], 'undecided'],
  [13, 'promised', [stop({ isRejected: true, isWhole: true }), 'control-no-better'], 'undeclared-stop'],
  [14, 'promised', [stop({ isRejected: true, isWhole: true })], 'stopped-working'],
  [14, 'listed', [stop({ isRejected: true })], 'stopped-working'],
  [14, 'listed', [stop({ isRejected: true, isWhole: true, tolerance: 'unknown' })], 'undeclared-stop'],
  [14, 'promised', [stop({ isGuessed: true })], 'stopped-working'],
  [14, 'implied', [stop()], 'stopped-working'],
  [14, 'implied', [stop({ tolerance: 'unknown', isTotal: true })], 'undeclared-stop'],
  [14, 'listed', [stop({ tolerance: 'unknown' })], 'undeclared-stop'],
  [14, 'listed', [stop({ tolerance: 'unknown', isWhole: true })], 'stopped-working'],
  [14, 'promised', [stop({ tolerance: 'unknown', isWhole: true })], 'undeclared-stop'],
  [14, 'promised', [stop({ tolerance: 'unknown', isTotal: true })], 'stopped-working'],
  [14, 'untimed', [stop({ tolerance: 'unknown', isTotal: true })], 'undeclared-stop'],
])('row %i: an obligation (%s) with the evidence %j is %s', (row, name, given, result) => {
  const evidence = given.map((each): ObligationEvidence => (typeof each === 'string' ? { kind: each } : each));
  const record = { obligation: OBLIGATIONS[name], evidence };
  expect(judge(record), ROWS[row]).toBe(result);
  expect(isFailure(record)).toBe(['overdue', 'late', 'stopped-working'].includes(result));
  expect(givesOnlyNote(record)).toBe(
    ['may-stop', 'same-in-control', 'needed-more-time', 'not-covered'].includes(result),
  );
});
