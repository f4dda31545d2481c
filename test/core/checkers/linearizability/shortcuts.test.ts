import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../../src/core/checkers/linearizability/index.ts';
import {
  type Attempt,
  confirmedSearch,
} from '../../../../src/core/checkers/linearizability/user-models/confirmed-search.ts';
import { exactHash } from '../../../../src/core/checkers/linearizability/user-models/exact-hash.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import { erased, modelNamed } from '../../../../src/core/models/registry.ts';
import { history, oneByOne } from '../conditions/text.ts';

/** A user's counter, which keeps its count in an object and copies it even for a read. */
function counter(outcome: object = { ok: true }): Model {
  return erased({
    name: 'mine',
    initial: { count: 0 },
    perKey: true,
    operations: { add: { readOnly: false }, read: { readOnly: true } },
    apply: ({ count }: { count: number }, { f }: { f: string }) =>
      f === 'add'
        ? { state: { count: count + 1 }, value: null, ...outcome }
        : { state: { count }, value: count, ok: true },
  });
}

const isLinearizable = (text: string, model: Model) =>
  checkLinearizability(history(text), model, { refusals: 'observed' }).verdict === 'linearizable';

describe("a user's model", () => {
  it('accepts an operation if it omits `ok`, but not if `ok` is undefined', () => {
    expect(isLinearizable('0(add 0)add', counter({}))).toBe(true);
    expect(isLinearizable('0(add 0)add', counter({ ok: undefined }))).toBe(false);
  });

  it('keeps its state if it refuses an operation', () => {
    const refusing = counter({ ok: false });
    expect(isLinearizable('0(add 0!add 0(read 0)read:0', refusing)).toBe(true);
    expect(isLinearizable('0(add 0!add 0(read 0)read:1', refusing)).toBe(false);
  });

  it('is not failed by a false hint', () => {
    const model = { ...counter(), growth: { grows: () => true, mayBecome: () => false } };
    expect(isLinearizable('0(add 0)add 0(read 0)read:1', model)).toBe(true);
    expect(isLinearizable('0(add 0)add 0(read 0)read:2', model)).toBe(false);
  });

  it('is not passed by a false hint, even on one key of two', () => {
    const kv = modelNamed('kv')!;
    // The inherited hint assumes that an append to a value that nobody reads always succeeds.
    const oneLetter: Model = {
      ...kv,
      apply: (state, operation) => ({ ...kv.apply(state, operation), ok: state === '' }),
    };
    const verdictOf = (text: string) => checkLinearizability(oneByOne(text), oneLetter).verdict;
    expect(verdictOf('0append:"a"@y 0append:"a"')).toBe('linearizable');
    expect(verdictOf('0append:"a"@y 0append:"a" 0append:"b"')).toBe('not-linearizable');
  });

  it('is never given an undefined state while a failure is explained', () => {
    const kv = modelNamed('kv')!;
    const short: Model = {
      ...kv,
      apply: (state, operation) => ({
        ...kv.apply(state, operation),
        ok: (state as string).length < 9 || operation.f !== 'append',
      }),
    };
    const clients = [...'012345678'];
    const calls = clients.map((client) => `${client}(append:"${client}"`).join(' ');
    const responses = clients.map((client) => `${client})append`).join(' ');
    const tooLong = [...'xyz'].map((letter) => `0(append:"${letter}" 0)append`).join(' ');
    const events = history(`${calls} ${responses} ${tooLong} 0(get 0)get:""`);
    expect(checkLinearizability(events, short, { budget: 20_000 }).verdict).toBe('not-linearizable');
  });

  it('does not have an error in its own hint hidden', () => {
    const grows = () => {
      throw new Error('broken hint');
    };
    const model = { ...counter(), growth: { grows, mayBecome: () => true } };
    expect(() => isLinearizable('0(add 0)add', model)).toThrow('broken hint');
  });

  it('may tell arguments apart by the order of their fields', () => {
    const register = modelNamed('register')!;
    const firstField: Model = {
      ...register,
      apply: (state, operation) =>
        register.apply(state, { ...operation, value: Object.keys(operation.value ?? {})[0] }),
    };
    const writes = '0(write:{"a":1,"b":1} 0)write 0(write:{"b":1,"a":1} 0)write';
    expect(isLinearizable(`${writes} 0(read 0)read:"b"`, firstField)).toBe(true);
    expect(isLinearizable(`${writes} 0(read 0)read:"a"`, firstField)).toBe(false);
  });
});

describe('if the search without shortcuts runs out of steps', () => {
  /** The search with shortcuts has the given outcome, and no order that `apply` could confirm. */
  function conclusionAfter(outcome: Attempt['outcome']) {
    const orders = () => null;
    return confirmedSearch<Attempt>(
      counter(),
      1000,
      (_, budget, isRepeated) =>
        isRepeated ? { outcome: 'unknown', steps: budget, orders } : { outcome, steps: 600, orders },
      () => true,
    );
  }

  it('a failure stands, but an unconfirmed pass does not', () => {
    expect(conclusionAfter('none').attempt.outcome).toBe('none');
    expect(conclusionAfter('found').attempt.outcome).toBe('unknown');
  });

  it('the searches together have kept to the budget', () => {
    expect(conclusionAfter('found').steps).toBe(1000);
  });
});

it('two states have the same exact hash only if `apply` cannot tell them apart', () => {
  class Point {
    a = 1;
    readonly [Symbol.toStringTag] = 'Point';
  }
  const states = () => [
    ...[null, undefined, true, false, 1, 2, 1.25, 1.5, 'a', 'b', 'ab'],
    ...[[], [1, 2], [2, 1], { 0: 1, 1: 2 }],
    ...[{ a: 1 }, { a: 2 }, { a: 1, b: 1 }, { b: 1, a: 1 }, new Point(), Object.create(null)],
    ...[new Set([1, 2]), new Set([2, 1]), new Date(1), new Date(2)],
    ...[new Map().set(1, 0).set(2, 0), new Map().set(2, 0).set(1, 0)],
  ];
  const hashes = states().map(exactHash);
  expect(new Set(hashes).size).toBe(hashes.length);
  expect(states().map(exactHash)).toEqual(hashes);
});
