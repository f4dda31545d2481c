import { expect, it } from 'vitest';
import { freezeDeep, isEqual, presentable } from '../../../src/core/sim/plain-data.ts';

class Vote {}

it('deeply freezes JSON data', () => {
  const message = { type: 'Hello', entries: [{ value: null }], none: undefined };
  freezeDeep(message);
  expect([message, message.entries, message.entries[0]].every(Object.isFrozen)).toBe(true);
});

it.each<[string, unknown, string]>([
  ['a Map', new Map(), 'contains an instance of Map'],
  ['an instance of a class', new Vote(), 'an instance of Vote'],
  ['a bigint', 1n, 'contains a bigint'],
  ['a function', () => 1, 'contains a function'],
])('rejects %s, which it cannot freeze', (_, value, message) => {
  expect(() => freezeDeep({ type: 'Hello', deep: [{ value }] })).toThrow(message);
});

it('compares the contents of maps, sets and dates, which have no enumerable fields', () => {
  const [none, one, same] = [new Map(), new Map([['x', [1]]]), new Map([['x', [1]]])];
  expect([isEqual(one, same), isEqual({ one }, { one: same }), isEqual(none, one)]).toEqual([true, true, false]);
  expect([isEqual(new Set([1]), new Set([2])), isEqual(new Date(1), new Date(2)), isEqual({}, {})]).toEqual([
    false,
    false,
    true,
  ]);
});

it('converts any value to data that a report can show', () => {
  const holder: Record<string, unknown> = { count: 1n, vote: new Vote(), votes: new Set([1]) };
  holder.self = [holder];
  expect(presentable(holder)).toEqual({
    count: '1',
    vote: '(an instance of Vote)',
    votes: new Set([1]),
    self: ['(itself)'],
  });
});
