import { expect, it } from 'vitest';
import { checked, eventually, faults } from './checked.ts';

function notesOf(within: string, ...entries: readonly string[]) {
  const { verdict, ofKind } = checked(
    [
      'protocol: two-phase-commit',
      'run: { for: 2s, settle: 1s }',
      faults(...entries),
      eventually(`{ ac5-termination: true, within: ${within}, after: crash }`),
    ],
    [3, 4],
  );
  expect(verdict).toBe('pass');
  return ofKind('may-stop').map(({ message }) => message);
}

it('a participant is named if it is still in doubt at the deadline, although its coordinator has restarted', () => {
  const crash = '{ at: 1s, crash: coordinator1, for: 50ms }';
  expect(notesOf('200ms', crash)).toEqual([expect.stringContaining('participant2, because it is still in doubt')]);
  expect(notesOf('1s', crash)).toEqual([]);
});

it('a blocked participant is named even if another fault interrupts the deadline', () => {
  const notes = notesOf('500ms', '{ at: 1s, crash: coordinator1 }', '{ at: 1200ms, pause: participant1, for: 10ms }');
  expect(notes).toEqual([expect.stringContaining('in doubt while coordinator1 is down')]);
});
