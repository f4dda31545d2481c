import { describe, expect, it } from 'vitest';
import { checked, eventually, faults, RAFT } from './checked.js';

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
  it('is named with both faults if it is missed', () => {
    const { verdict, ofKind } = raft([OUTAGE, PAUSE, HARMLESS_CRASH]);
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

  it('is inconclusive if it is missed and is the only one, and both remedies give a verdict', () => {
    const { verdict, check } = raft([OUTAGE, PAUSE]);
    expect(verdict).toBe('inconclusive');
    expect(check.detail).toMatch(/Leave more time between the faults.*'after: settle'/);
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
