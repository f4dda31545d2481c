import { expect, it } from 'vitest';
import { checked, eventually } from './checked.ts';

const CRASHES = 'play 600ms, crash n1, crash n2, crash n3';
const RECOVERY = 'play 500ms, restart n1, restart n2, restart n3, play 900ms';

const raft = (...steps: readonly string[]) =>
  checked([
    'protocol: raft',
    'nodes: 3',
    'run: { for: 4s }',
    `steps: [${steps.join(', ')}]`,
    eventually('{ leader: one, within: 20ms, after: crash }'),
  ]);

it('a deadline within the steps is inconclusive', () => {
  const { verdict, ofKind } = raft(CRASHES, RECOVERY);
  expect(verdict).toBe('inconclusive');
  expect(ofKind('deadline-in-steps')).toMatchObject([{ severity: 'inconclusive' }]);
});

it('a deadline after the steps is checked on time, as the report advises', () => {
  const { verdict, ofKind } = raft(CRASHES);
  expect(verdict).toBe('fail');
  expect(ofKind('deadline-in-steps')).toEqual([]);
});

it('a fault in a later step is not said to have preceded the deadline', () => {
  const { verdict, check, ofKind } = raft(CRASHES, RECOVERY, 'cut n1 n2');
  expect(verdict).toBe('inconclusive');
  expect(check.detail).toContain('End the steps before the deadline');
  expect(ofKind('waived-deadline')).toEqual([]);
});
