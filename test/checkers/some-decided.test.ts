import { expect, it } from 'vitest';
import { someDecided } from '../../src/checkers/liveness/some-decided.js';
import { type Event, judgeWindow } from './liveness-trial.js';

it.each([
  ['onPaxosPropose', 'onPaxosLearn'],
  ['onPaxosPromise', 'onPaxosLearn'],
  ['onPaxosVote', 'onPaxosLearn'],
  ['onTransactionVoted', 'onTransactionDecided'],
])('is late unless %s is followed by %s on some node', (attempt, decision) => {
  const step = { slot: 1, value: 'a' };
  const before: Event[] = [[attempt, 1, step]];
  expect(judgeWindow(someDecided, before, [])).toMatchObject({ kind: 'late', nodes: [1] });
  expect(judgeWindow(someDecided, before, [[decision, 2, step]]).kind).toBe('met');
});
