// The values that a user's model takes, keeps and returns need not be JSON.
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../src/core/checkers/check-history.ts';
import type { Model } from '../../../src/core/models/model.ts';
import { erased } from '../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../src/core/workloads/history.ts';
import { historyLine } from '../../../src/operations/store/formats/json-lines.ts';
import { oneByOne } from './conditions/text.ts';
import { done, reads, writes } from './user-models.ts';

/** A register with some of its parts replaced. */
function register<State>({
  initial = null as State,
  write = (value: never): object => done(value),
  read = (state: State): object => ({ state, ok: true, value: state }),
} = {}): Model {
  return erased({
    name: 'own',
    initial,
    operations: { write: writes, read: reads },
    perKey: true,
    apply: (state: State, { f, value }: { f: string; value: never }) => (f === 'write' ? write(value) : read(state)),
  });
}

function writeThenRead(written: unknown, returned: unknown): HistoryEvent[] {
  const values = [written, null, null, returned];
  return oneByOne('0write 1read').map((event, index) => ({ ...event, value: values[index] }));
}

function throughFile(events: readonly HistoryEvent[]): HistoryEvent[] {
  return events.map((event) => JSON.parse(historyLine(event)));
}

describe.each(['linearizable', 'sequential'])('under the condition %s,', (condition) => {
  const verdictOf = (events: readonly HistoryEvent[], model: Model) =>
    checkHistory(events, model, condition, {}).verdict;
  const returning = (value: unknown) => register({ read: (state) => ({ state, ok: true, value }) });

  it('a result with an undefined field matches the history file that it was written to', () => {
    const result = { name: 'a', count: undefined };
    expect(verdictOf(throughFile(writeThenRead(1, result)), returning(result))).toBe('pass');
    expect(verdictOf(throughFile(writeThenRead(1, { name: 'a', count: 1 })), returning(result))).toBe('fail');
  });

  it.each([
    [{ a: 1 }, { a: 1, b: undefined }, 'pass'],
    [{ a: [{ b: undefined }] }, { a: [{ c: undefined }] }, 'pass'],
    [{ a: undefined }, { a: null }, 'fail'],
    [{ a: undefined }, { b: 1 }, 'fail'],
    [{ toString: 1 }, {}, 'fail'],
  ])('an undefined field counts as absent: %o and %o %s', (one, other, verdict) => {
    expect(verdictOf(writeThenRead(1, one), returning(other))).toBe(verdict);
    expect(verdictOf(writeThenRead(1, other), returning(one))).toBe(verdict);
  });

  it.each<[string, () => unknown, unknown]>([
    ['Infinity into null', () => ({ expires: Number.POSITIVE_INFINITY }), { expires: null }],
    ['an undefined item into null', () => [1, undefined], [1, null]],
    ['a Date into text', () => new Date(0), '1970-01-01T00:00:00.000Z'],
    ['a BigInt into text', () => 5n, '5'],
    ['a Map into an empty object', () => new Map([[1, 2]]), {}],
  ])('a server fails if it turns %s', (_, create, damaged) => {
    expect(verdictOf(writeThenRead(1, create()), returning(create()))).toBe('pass');
    expect(verdictOf(writeThenRead(1, damaged), returning(create()))).toBe('fail');
  });

  it('a URL is compared by its address', () => {
    const [a, b] = ['file:///a', 'file:///b'];
    expect(verdictOf(writeThenRead(new URL(a), new URL(a)), register())).toBe('pass');
    expect(verdictOf(writeThenRead(new URL(a), new URL(b)), register())).toBe('fail');
  });

  it('a subclass of URL does not pass because its fields are equal', () => {
    class Link extends URL {
      title = 'a link';
    }
    const events = writeThenRead(new Link('file:///a'), new Link('file:///b'));
    expect(() => verdictOf(events, register())).toThrow('an instance of Link');
  });

  it('a read that omits the state keeps it', () => {
    const model = register({ read: (state) => ({ ok: true, value: state }) });
    expect(verdictOf(oneByOne('0write:1 0read:1 0read:1'), model)).toBe('pass');
    expect(verdictOf(oneByOne('0write:1 0read:1 0read:null'), model)).toBe('fail');
  });

  it.each([null, undefined])('a read that returns the state %s replaces it', (empty) => {
    const mailbox = register({ read: (state) => ({ state: empty, ok: true, value: state }) });
    expect(verdictOf(oneByOne('0write:1 0read:1 0read:null'), mailbox)).toBe('pass');
    expect(verdictOf(oneByOne('0write:1 0read:1 0read:1'), mailbox)).toBe('fail');
  });

  it('a state outside its fields neither fails a fresh read nor passes a stale one', () => {
    const contents = new WeakMap<object, number>();
    const cell = (content: number, fields: object) => {
      const state = { ...fields };
      contents.set(state, content);
      return state;
    };
    const cellsWith = (fieldsOf: (content: number) => object) =>
      register({
        initial: cell(0, fieldsOf(0)),
        write: (content) => done(cell(content, fieldsOf(content))),
        read: (state) => done(state, contents.get(state)),
      });
    const [hidden, visible] = [cellsWith(() => ({})), cellsWith((content) => ({ content }))];
    const fresh = oneByOne('0write:7 0read:7');
    expect(() => verdictOf(fresh, hidden)).toThrow('Keep all of its state in ordinary fields');
    expect(verdictOf(fresh, visible)).toBe('pass');
    const stale = oneByOne('0write:7 0read:0');
    expect(() => verdictOf(stale, hidden)).toThrow('Keep all of its state in ordinary fields');
    expect(verdictOf(stale, visible)).toBe('fail');
    expect(verdictOf(oneByOne('0write:7 0read:7'), visible)).toBe('pass');
  });
});
