import { describe, expect, it } from 'vitest';
import { checkLinearizability, MalformedHistory } from '../../../../src/core/checkers/linearizability/index.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';

const register = modelNamed('register')!;
const types = { '(': 'invoke', ')': 'ok', '!': 'fail', '?': 'info' } as const;

/**
 * Parses a history with one event per word: the process, then `(` for invoke, `)` for ok, `!` for fail or `?` for info,
 * then the operation, its JSON value and `@key`. An example is `0(write:1 0)write 1(read@y`. Events are one millisecond
 * apart.
 */
function history(text: string): HistoryEvent[] {
  return text.split(' ').map((word, index) => {
    const [, process, sign, f, value, key] = /^(\d+)([()!?])([a-z]+)(?::([^@]+))?(?:@(.+))?$/.exec(word)!;
    const type = types[sign as keyof typeof types];
    return {
      process: Number(process),
      type,
      f: f!,
      key: key ?? 'x',
      value: value === undefined ? null : (JSON.parse(value) as unknown),
      timeUs: (index + 1) * 1000,
    };
  });
}

const verdictOf = (text: string, model = register, options = {}) =>
  checkLinearizability(history(text), model, options).verdict;

describe('the meaning of outcomes', () => {
  it('an empty history is linearizable', () => {
    expect(checkLinearizability([], register).verdict).toBe('linearizable');
  });

  it('ok took effect between its call and its return', () => {
    expect(verdictOf('0(write:1 0)write 1(read 1)read:1')).toBe('linearizable');
    expect(verdictOf('0(write:1 0)write 1(read 1)read')).toBe('not-linearizable');
    expect(verdictOf('0(write:1 1(read 1)read 0)write')).toBe('linearizable');
  });

  it('fail had no effect', () => {
    expect(verdictOf('0(write:1 0!write 1(read 1)read')).toBe('linearizable');
    expect(verdictOf('0(write:1 0!write 1(read 1)read:1')).toBe('not-linearizable');
  });

  it('a refusal reveals the state only if refusals are observed', () => {
    const refusedThoughEqual = '0(write:1 0)write 1(cas:[1,2] 1!cas';
    expect(verdictOf(refusedThoughEqual)).toBe('linearizable');
    expect(verdictOf(refusedThoughEqual, register, { refusals: 'observed' })).toBe('not-linearizable');
    expect(verdictOf('0(write:1 0)write 1(cas:[2,3] 1!cas', register, { refusals: 'observed' })).toBe('linearizable');
  });

  it('a request that was rejected unexecuted reveals nothing, and neither does a failed read', () => {
    const rejected = history('0(write:1 0!write').map((event) => ({ ...event, rejected: true as const }));
    expect(checkLinearizability(rejected, register, { refusals: 'observed' }).verdict).toBe('linearizable');
    expect(verdictOf('0(read 0!read', register, { refusals: 'observed' })).toBe('linearizable');
    expect(verdictOf('0(write:1 0!write', register, { refusals: 'observed' })).toBe('not-linearizable');
  });

  it('a refusal is checked even in a state that nobody reads', () => {
    const kv = modelNamed('kv')!;
    expect(verdictOf('0(put:"a" 0)put 0(append:"b" 0)append', kv, { refusals: 'observed' })).toBe('linearizable');
    expect(verdictOf('0(put:"a" 0)put 0(append:"b" 0!append', kv, { refusals: 'observed' })).toBe('not-linearizable');
  });

  it('info took effect at any later time, or never', () => {
    expect(verdictOf('0(write:1 0?write 1(read 1)read 2(read 2)read:1')).toBe('linearizable');
    expect(verdictOf('0(write:1 0?write 1(read 1)read:1 2(read 2)read')).toBe('not-linearizable');
    expect(verdictOf('1(read 1)read:1 0(write:1 0?write')).toBe('not-linearizable');
  });

  it('an unfinished operation counts as info, and such a read is ignored', () => {
    expect(verdictOf('0(write:1 1(read 1)read:1')).toBe('linearizable');
    expect(verdictOf('0(read 0?read:7 1(read')).toBe('linearizable');
  });

  it('a read without a value is ignored, but null is a value', () => {
    const unknown = history('0(write:1 0)write 1(read 1)read').map((event) =>
      event.f === 'read' ? { ...event, value: undefined } : event,
    );
    expect(checkLinearizability(unknown, register).verdict).toBe('linearizable');
  });

  it('keys are independent if the model or the caller says so', () => {
    const twoKeys = '0(increment@a 0)increment@a 0(read@b 0)read:0@b';
    const counter = modelNamed('counter')!;
    expect(verdictOf(twoKeys, counter)).toBe('not-linearizable');
    expect(verdictOf(twoKeys, counter, { perKey: true })).toBe('linearizable');
  });
});

describe('the explanation', () => {
  it('names the conflict and the write that produced the state', () => {
    const text = '0(write:5 0)write 1(write:3 1)write 2(read 2)read:5';
    const { violation } = checkLinearizability(history(text), register, { nameOf: (process) => `c${process + 1}` });
    expect(violation!.message).toBe(
      "c3's read of x returned 5 at 0.006 s, but x was 3, after c2's write 3 returned at 0.004 s",
    );
    expect(violation).toMatchObject({
      event: 5,
      process: 2,
      f: 'read',
      key: 'x',
      value: 5,
      timeUs: 6000,
      invokedUs: 5000,
    });
    expect(violation!.states).toEqual([3]);
    expect(violation!.open).toEqual([]);
  });

  it('names no write if another operation could have produced the state', () => {
    const text = '0(increment 0)increment 1(increment 2(read 1)increment 2)read:0';
    const { violation } = checkLinearizability(history(text), modelNamed('counter')!);
    expect(violation!.message).toBe("process 2's read of x returned 0 at 0.006 s, but the counter was 2");
  });

  it('lists the open operations and the states that they make possible', () => {
    const { violation } = checkLinearizability(history('0(write:5 1(write:3 2(read 2)read:4'), register);
    expect(new Set(violation!.states)).toEqual(new Set([null, 5, 3]));
    expect(violation!.open).toEqual([0, 1]);
    expect(violation!.message).toMatch(/^process 2's read of x returned 4 at 0\.004 s, but x was (null|3|5), .* or /);
  });

  it('lists no state that was possible only before the failing operation', () => {
    const events = history('0(increment:1 1(increment:-1 0)increment 2(read 2)read:7');
    expect(checkLinearizability(events, modelNamed('counter')!).violation!.states.toSorted()).toEqual([0, 1]);
  });

  it('lists a state that nobody has read', () => {
    const { violation } = checkLinearizability(history('0(put:"a" 0)put 0(get 0)get:"b"'), modelNamed('kv')!);
    expect(violation!.states).toEqual(['a']);
  });

  it('lists at most sixteen states, and notes that there may be more', () => {
    const writes = Array.from({ length: 20 }, (_, process) => `${process}(write:${process}`);
    const { violation } = checkLinearizability(history(`${writes.join(' ')} 90(read 90)read:99`), register);
    expect(violation!.states).toHaveLength(16);
    expect(violation!.moreStates).toBe(true);
    expect(violation!.message).toContain('and others');
  });

  it('describes a failing operation other than a read', () => {
    const { violation } = checkLinearizability(history('0(cas:[1,2] 0)cas'), register);
    expect(violation!.message).toBe(
      "process 0's cas [1,2] on x succeeded at 0.002 s, but x was null, its initial value",
    );
    const refused = checkLinearizability(history('0(write:1 0)write 1(cas:[1,2] 1!cas'), register, {
      refusals: 'observed',
    });
    expect(refused.violation!.message).toMatch(
      /^process 1's cas \[1,2\] on x was refused at 0\.004 s, but x was 1, after /,
    );
  });

  it('uses event indexes if there are no timestamps', () => {
    const timeless = history('0(write:1 0)write 1(read 1)read:2').map((event) => ({ ...event, timeUs: 0 }));
    expect(checkLinearizability(timeless, register).violation!.message).toMatch(/returned 2 \(event 3\), but x was 1/);
  });

  it('reports the earliest violation if several keys fail at once', () => {
    const text = '0(read@b 0)read:1@b 0(read@a 0)read:1@a';
    expect(checkLinearizability(history(text), register).violation).toMatchObject({ key: 'b', event: 1 });
    const overtaken = '0(read@b 1(read@a 1)read:1@a 0)read:1@b';
    expect(checkLinearizability(history(overtaken), register).violation).toMatchObject({ key: 'a', event: 2 });
  });

  it('blames the wrong dequeue, although the search already stops at an enqueue', () => {
    const text = '0(enqueue:1 0)enqueue 0(enqueue:2 0)enqueue 0(dequeue 0)dequeue:2';
    expect(checkLinearizability(history(text), modelNamed('queue')!).violation).toMatchObject({ event: 5 });
  });

  it('finds the earliest return even if the search looked ahead to later reads', () => {
    const log = modelNamed('log')!;
    const text = '0(append:1@ 0)append@ 1(append:2@ 1)append@ 0(read@ 1(append:3@ 1)append@ 0)read:[2,1,3]@'.replaceAll(
      '@',
      '@l',
    );
    const { violation } = checkLinearizability(history(text), log);
    expect(violation).toMatchObject({ event: 7, f: 'read' });
    expect(violation!.states).toEqual([[1, 2, 3]]);
  });
});

describe('the core', () => {
  it('omits irrelevant operations', () => {
    const noise = '5(read@x 5)read 6(write:9 6)write 6(read 6)read:9';
    const clash = '0(write:1 0)write 1(write:2 1)write 3(read 3)read:1';
    const { core } = checkLinearizability(history(`${noise} ${clash} 4(read 4)read:2`), register, { core: true });
    expect(core!.map(({ process, type, f }) => `${process} ${type} ${f}`)).toEqual([
      '0 invoke write',
      '0 ok write',
      '1 invoke write',
      '1 ok write',
      '3 invoke read',
      '3 ok read',
    ]);
  });

  it('describes the same conflict as the message if there are several', () => {
    const writes = '0(write:1 0)write 0(write:2 0)write 1(read 1)read:2 0(write:3 0)write';
    const { core, violation } = checkLinearizability(history(`${writes} 2(read 2)read:1`), register, { core: true });
    expect(violation!.message).toContain("was 3, after process 0's write 3 returned");
    expect(core!.filter(({ type }) => type === 'invoke').map(({ f, value }) => `${f} ${value ?? ''}`)).toEqual([
      'write 1',
      'write 3',
      'read ',
    ]);
  });

  it('omits the earlier writes of a repeated value', () => {
    const writes = '0(write:1 0)write 0(write:2 0)write '.repeat(30);
    const { coreEvents } = checkLinearizability(history(`${writes}1(read 1)read:1`), register, { core: true });
    expect(coreEvents).toEqual([116, 117, 118, 119, 120, 121]);
  });

  it('keeps an earlier write of the value that overlaps the last one', () => {
    const writes = '0(write:1 0)write 1(write:1 2(write:1 2)write 1)write 0(write:2 0)write';
    const { coreEvents } = checkLinearizability(history(`${writes} 1(read 1)read:1`), register, { core: true });
    expect(coreEvents).toEqual([2, 3, 4, 5, 6, 7, 8, 9]);
  });

  it('keeps a write that never completed if its call matters', () => {
    const { core } = checkLinearizability(history('1(read 1)read:1 0(write:1 0?write'), register, { core: true });
    expect(core!.map(({ f }) => f)).toEqual(['read', 'read']);
  });

  it('stays within its budget if minimization is hard', () => {
    let applied = 0;
    const queue = modelNamed('queue')!;
    const counting: Model = {
      ...queue,
      apply(state, operation) {
        if (++applied > 500_000) throw new Error('the search for the core does not end');
        return queue.apply(state, operation);
      },
    };
    const puts = Array.from({ length: 10 }, (_, value) => `0(enqueue:${value} 0)enqueue`);
    const takes = Array.from({ length: 9 }, (_, i) => `1(dequeue 1)dequeue:${i < 5 ? i : i + 1}`);
    const { core } = checkLinearizability(history([...puts, ...takes].join(' ')), counting, { core: true });
    expect(core!.filter(({ f, type }) => f === 'dequeue' && type === 'ok').at(-1)).toMatchObject({ value: 6 });
  });

  it('and the witness are computed only on request', () => {
    expect(checkLinearizability(history('0(read 0)read:1'), register).core).toBeNull();
    expect(checkLinearizability(history('0(write:1 0)write'), register)).toMatchObject({ witness: null, core: null });
    const { witness } = checkLinearizability(history('0(write:1 1(read 1)read:1 0)write'), register, { witness: true });
    expect(witness).toEqual([{ key: 'x', order: [0, 1] }]);
  });
});

describe('malformed histories are rejected at the invalid event', () => {
  it.each([
    ['0(write:1 0(read', 1, /while its 'write' \(event 0\) is open/],
    ['0)write', 0, /has no open operation/],
    ['0(write:1 0)write 0)write', 2, /has no open operation/],
    ['0(write:1 0?write 0(read', 2, /ended as info; that operation may still be in flight/],
    ['0(write:1 0)read', 1, /returns 'read' but called 'write'/],
    ['0(jump:1 0)jump', 0, /no operation 'jump'; its operations are read, write, cas/],
    ['0(read 0)read 0(cas:5 0)cas', 2, /cas takes a pair \[from, to\], not 5/],
    ['0(tostring', 0, /no operation/],
  ])('%s', (text, event, message) => {
    const check = () => checkLinearizability(history(text), register);
    expect(check).toThrow(MalformedHistory);
    expect(check).toThrow(message);
    expect(check).toThrow(expect.objectContaining({ event }));
  });

  it('including an unknown event type', () => {
    const broken = [...history('0(read'), { ...history('0)read')[0]!, type: 'done' as 'ok' }];
    expect(() => checkLinearizability(broken, register)).toThrow(/unknown type 'done'/);
  });
});
