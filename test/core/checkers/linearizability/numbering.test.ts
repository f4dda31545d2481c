import { expect, it } from 'vitest';
import { PairNumbers } from '../../../../src/core/checkers/linearizability/collections/pair-numbers.ts';
import { ValueNumbers } from '../../../../src/core/checkers/linearizability/value-numbers.ts';
import type { Json } from '../../../../src/core/models/model.ts';

it('two values get the same 32-bit number only if they are equal', () => {
  const primitives = [null, true, false, '', '1', 'ab', 0, 1, -1, 0.5, 1.5, 2 ** 30 - 1, 2 ** 30, -(2 ** 31)];
  const pairs = [
    [0, 0],
    [0, 1],
    [1, 0],
    [1, 1],
    [[0], 1],
    [[0], [1]],
    [1, [0]],
    [null, '1'],
  ];
  const withEqualHashes = [[0], [2 ** 32 + 1], [2 * 2 ** 32 + 2]];
  const values: Json[] = [...primitives, ...pairs, ...withEqualHashes, [], [0, 1, 2], {}, { a: null }, { a: [true] }];
  const numbers = new ValueNumbers();
  const numbersOf = (all: Json[]) => [...Int32Array.from(all, (value) => numbers.numberOf(value))];
  const assigned = numbersOf(values);
  expect(assigned.map((number) => numbers.valueOf(number))).toEqual(values);
  expect(numbersOf(structuredClone(values))).toEqual(assigned);
  expect(numbers.numberOf({ a: 1, b: 2 })).toBe(numbers.numberOf({ b: 2, a: 1 }));
});

it('each pair keeps its own number while the table grows', () => {
  const pairs = new PairNumbers();
  const indexes = Array.from({ length: 300 }, (_, index) => index);
  const numberAll = () => indexes.map((index) => pairs.numberOf(index % 15, Math.floor(index / 15)));
  expect(numberAll()).toEqual(indexes);
  expect(numberAll()).toEqual(indexes);
});
