import { expect, it } from 'vitest';
import { checkTransactions, TransactionLog } from '../../../../src/core/checkers/transactions/index.ts';
import { judge } from './judge.ts';
import { overlapping } from './notation.ts';

it.each([
  ['rw-register', 'r x null, r x 1, w y 2', 'r y null, r y 2, w x 1', 'r y null, w x 1'],
  ['list-append', 'r x [], r x [1], append y 2', 'r y [], r y [2], append x 1', 'r y [], append x 1'],
] as const)('%s: repeated reads refute read committed only if they close a cycle', (model, first, circular, other) => {
  expect(judge(overlapping(first, circular), model).strongest).toBe('read-uncommitted');
  expect(judge(overlapping(first, other), model).strongest).toBe('read-committed');
});

it.each([
  ['r y 2', 'read-committed'],
  ['r y 1', 'strict-serializable'],
])('checks a read that repeats one with an unknown result: %s', (read, strongest) => {
  const log = new TransactionLog('rw-register', 'unknown');
  const history = overlapping('w x 1, w y 1', 'w x 2, w y 2', `r x null, r x 1, ${read}`);
  for (const [index, event] of history.entries()) log.append(event, index + 1);
  expect(checkTransactions(log).strongest).toBe(strongest);
});

it.each([
  ['rw-register', 'w x 1', 'r x null, r x 1, w y 2, r y null', 'r x null, r x 1, w y 2, r y 2'],
  ['rw-register', 'w x 1', 'r x null, r x 1, r y 2, w y 2', 'r x null, r x 1, r y null, w y 2'],
  ['rw-register', 'w x 1', 'r x null, r x 2, w x 2', 'r x null, r x 1, w x 2'],
  ['rw-register', 'w x 1', 'r x 2, r x 1, w x 2', 'r x null, r x 1, r x null, w x 2'],
  ['list-append', 'append x 1', 'r x [], r x [1], append x 2, r x [1]', 'r x [], r x [1], append x 2, r x [1;2]'],
  ['list-append', 'append x 1', 'r x [], r x [1;2], append x 2', 'r x [], append x 2, r x [1;2], append x 3'],
] as const)('%s: a repeated read that differs hides no other anomaly: %s, %s', (model, other, faulty, correct) => {
  expect(judge(overlapping(faulty, other), model).strongest).toBe(null);
  expect(judge(overlapping(correct, other), model).strongest).toBe('read-committed');
});
