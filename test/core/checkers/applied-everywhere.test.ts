import { expect, it } from 'vitest';
import { AppliedEverywhere } from '../../../src/core/checkers/liveness/applied-everywhere.ts';
import { type Event, judgeWindow } from './liveness-trial.ts';

const applies = (node: number, index: number): Event => ['onApply', node, { index }];

it('is late unless each replica reaches the index that another had reached before the window', () => {
  const before = [applies(0, 1), applies(1, 1), applies(0, 2)];
  const outcome = (...during: Event[]) =>
    judgeWindow({ create: ({ world }) => new AppliedEverywhere(world, world) }, before, during);
  expect(outcome()).toMatchObject({ kind: 'late', nodes: [1] });
  expect(outcome(applies(0, 3), applies(1, 2)).kind).toBe('met');
  expect(outcome(['onRestore', 1, { index: 2 }]).kind).toBe('met');
});
