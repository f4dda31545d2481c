import { expect, it } from 'vitest';
import { sweepCommand } from '../../../src/cli/commands/compare/baseline.ts';

const set = ['protocol.heartbeat=1s'];

it.each([
  [[], { set }, ['run', '--set', ...set]],
  [['a.yaml'], { isSelection: true }, ['run']],
  [['a.yaml'], { isSelection: true, set }, null],
  [['a.yaml'], { isSelection: true, set, baseline: 'a.json' }, ['run', 'a.yaml', '--set', ...set]],
])('the baseline of run %j with %j is renewed by %j', (args, flags, expected) => {
  expect(sweepCommand(args, flags)).toEqual(expected);
});
