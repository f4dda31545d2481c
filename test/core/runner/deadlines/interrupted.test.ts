import { describe, expect, it } from 'vitest';
import { checked, eventually, faults, RAFT } from './checked.ts';

const OUTAGE = '{ at: 1s, crash: [n1, n2], for: 1500ms }';
const SHORT_OUTAGE = '{ at: 1s, crash: [n1, n2], for: 100ms }';
const PAUSE = '{ at: 1200ms, pause: n3, for: 10ms }';
const HARMLESS_CRASH = '{ at: 4s, crash: follower, for: 100ms }';

const raft = (entries: readonly string[], after = 'crash') =>
  checked([
    ...RAFT,
    'run: { for: 5s }',
    faults(...entries),
    eventually(`{ progress: true, within: 1s, after: ${after} }`),
  ]);

describe('a deadline that another fault interrupts', () => {
  it.each([
    ['a brief pause', PAUSE],
    ['a delay that stays', '{ at: 1200ms, link: { from: n3, to: c1 }, delay: 1ms, for: forever }'],
  ])('starts again after %s, and is inconclusive if it is missed again', (_, other) => {
    expect(raft([OUTAGE, other, HARMLESS_CRASH]).verdict).toBe('inconclusive');
    expect(raft([SHORT_OUTAGE, other, HARMLESS_CRASH]).verdict).toBe('pass');
  });

  it('is the same in either order if both faults start together', () => {
    const pause = PAUSE.replace('1200ms', '1s');
    const verdicts = (crash: string) => [raft([crash, pause]).verdict, raft([pause, crash]).verdict];
    expect([verdicts(OUTAGE), verdicts(SHORT_OUTAGE)]).toEqual([
      ['fail', 'fail'],
      ['pass', 'pass'],
    ]);
  });

  it('is named with both faults if it is met only after the other fault', () => {
    const { verdict, ofKind } = raft([OUTAGE, PAUSE.replace('10ms', '1400ms'), HARMLESS_CRASH]);
    expect(verdict).toBe('pass');
    expect(ofKind('waived-deadline')).toMatchObject([
      {
        severity: 'note',
        message: expect.stringMatching(/did not hold 1 s after the crash .* pause of n3 at 1\.200 s/),
      },
    ]);
  });

  it('passes without a note if it is met', () => {
    const { verdict, ofKind, runs } = raft([SHORT_OUTAGE, PAUSE]);
    expect(verdict).toBe('pass');
    expect(runs[0]!.interrupted).toEqual([{ met: 1, waived: 0 }]);
    expect(ofKind('waived-deadline')).toEqual([]);
  });

  it('is inconclusive if it is missed and is the only one, but has a verdict if the faults are further apart', () => {
    const { verdict, check } = raft([OUTAGE, PAUSE]);
    expect(verdict).toBe('inconclusive');
    expect(check.detail).toMatch(/leave more time between them/);
    expect(raft([OUTAGE, PAUSE.replace('1200ms', '2200ms')]).verdict).toBe('fail');
    expect(raft([OUTAGE, PAUSE], 'settle').verdict).toBe('pass');
  });

  it('does not blame a correct node if the other fault starts at the deadline', () => {
    const { verdict, ofKind } = checked([
      'protocol: paxos',
      faults('{ at: 1s, crash: n3, for: 1s }', '{ at: 2s, crash: n4, for: 200ms }'),
      eventually('{ all-decided: true, within: 1s, after: crash }'),
    ]);
    expect(verdict).toBe('pass');
    expect(ofKind('waived-deadline')).toHaveLength(1);
  });
});

it.each([
  ['1100ms', 'pass'],
  ['1990ms', 'fail'],
])('a heal at %s interrupts no deadline, so the verdict is %s', (at, verdict) => {
  const result = raft(['{ at: 1s, crash: [n1, n2] }', `{ at: ${at}, heal: all }`]);
  expect(result.verdict).toBe(verdict);
  expect(result.runs[0]!.interrupted).toBeUndefined();
});

it("an interrupted deadline at the end of a fault has the same result with 'heal' as with 'for'", () => {
  const countsWith = (...entries: readonly string[]) =>
    checked([
      'protocol: paxos',
      faults('{ at: 100ms, pause: n3, for: 10ms }', ...entries),
      eventually('{ all-decided: true, within: 500ms, after: crash }'),
    ]).runs[0]!.interrupted;
  const waived = [{ met: 0, waived: 1 }];
  expect(countsWith('{ at: 10ms, crash: n1, for: 500ms }')).toEqual(waived);
  expect(countsWith('{ at: 10ms, crash: n1 }', '{ at: 510ms, heal: all }')).toEqual(waived);
});

describe("'within' without 'after'", () => {
  const verdictOf = (outage: string, after = '') =>
    checked([...RAFT, 'run: { for: 5s }', faults(outage), eventually(`{ progress: true, within: 1s${after} }`)])
      .verdict;

  it('passes if the limit also holds after each fault', () => {
    expect(verdictOf(SHORT_OUTAGE)).toBe('pass');
  });

  it('is inconclusive if it holds only after the settle phase, and either remedy gives a verdict', () => {
    expect(verdictOf(OUTAGE)).toBe('inconclusive');
    expect([verdictOf(OUTAGE, ', after: crash'), verdictOf(OUTAGE, ', after: settle')]).toEqual(['fail', 'pass']);
  });
});
