import { expect, it } from 'vitest';
import { transactionName } from '../../src/core/base/text/transaction-name.ts';
import { saysSo } from '../../src/tools/lessons/witness.ts';

it.each([
  ['0.1.1', 'T1'],
  ['1.12.1', 'T12b'],
  ['2.3.2', 'T3c.2'],
  ['order-7', 'order-7'],
])('displays transaction %s as %s', (id, name) => {
  expect(transactionName(id)).toBe(name);
});

it('gives different transactions different names', () => {
  const numbers = [0, 1, 2, 11, 12, 25, 26, 27, 676];
  const ids = numbers.flatMap((a) => numbers.flatMap((b) => numbers.map((c) => `${a}.${b}.${c}`)));
  expect(new Set(ids.map(transactionName)).size).toBe(ids.length);
});

it('lets a lesson refer to a transaction by its ID', () => {
  expect(saysSo('participant1 votes yes on T3', 'votes 0.3.1')).toBe(true);
  expect(saysSo('participant1 votes yes on T3', 'votes 1.3.1')).toBe(false);
});
