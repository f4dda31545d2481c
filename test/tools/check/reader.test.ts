import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HistoryProblem } from '../../../src/core/histories/problem.ts';
import { modelNamed } from '../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../src/core/workloads/history.ts';
import { ColumnHistory } from '../../../src/tools/check/readers/column-history.ts';
import { eventsOf, readHistory } from './read.ts';

describe('JSON', () => {
  it('is read as --history writes it', async () => {
    await fc.assert(
      fc.property(fc.array(anyEvent()), fc.integer({ min: 1, max: 99 }), (events, piece) => {
        const inOrder = events.map((event, index) => ({ ...event, timeUs: index }));
        const text = inOrder.map((event) => `${JSON.stringify(event)}\n`).join('');
        expect(eventsOf(text, { piece })).toEqual(inOrder);
      }),
      { numRuns: 50 },
    );
  });

  it('needs no key and no time', () => {
    const line = '{"process":0,"type":"invoke","f":"read"}';
    expect(eventsOf(line)).toEqual([{ process: 0, type: 'invoke', f: 'read', key: '', value: undefined, timeUs: 0 }]);
  });

  it('gives null on an ok read as a value, unless it is said to be unknown', () => {
    const line = '{"process":0,"type":"ok","f":"read","key":"x","value":null,"timeUs":1}';
    expect(eventsOf(line)[0]!.value).toBe(null);
    expect(eventsOf(line, { nil: 'unknown' })[0]!.value).toBe(undefined);
  });
});

describe('EDN', () => {
  const line = (type: string, f: string, value: string) =>
    `{:process 3, :type :${type}, :f :${f}, :value ${value}, :time 1500000, :index 7}\n`;

  it('is read as Jepsen writes it', () => {
    expect(eventsOf(line('invoke', 'cas', '[1 2]'))).toEqual([
      { process: 3, type: 'invoke', f: 'cas', key: '', value: [1, 2], timeUs: 1500 },
    ]);
  });

  it('gives nil on an ok read as a value, unless it is said to be unknown', () => {
    expect(eventsOf(line('ok', 'read', 'nil'))[0]!.value).toBe(null);
    expect(eventsOf(line('ok', 'read', 'nil'), { nil: 'unknown' })[0]!.value).toBe(undefined);
    expect(eventsOf(line('ok', 'write', 'nil'))[0]!.value).toBe(null);
  });

  it.each([
    ['log', []],
    ['counter', 0],
  ])('takes nil on an ok read of a %s for one that was never written', (name, empty) => {
    expect(eventsOf(line('ok', 'read', 'nil'), { model: modelNamed(name)! })[0]!.value).toEqual(empty);
  });

  it('passes over what is no client, comments and blank lines', () => {
    const lines = [
      '; a test',
      '',
      '{:process :nemesis, :type :info, :f :kill, :value nil}',
      line('invoke', 'read', 'nil'),
    ];
    const { file, history } = readHistory(lines.join('\n'));
    expect([history.length, file.ignored, history.lineOf(0)]).toEqual([1, 1, 4]);
  });
});

describe('the same history, however it is saved', () => {
  const events = [
    { process: 0, type: 'invoke', f: 'write', key: '', value: 7, timeUs: 0 },
    { process: 0, type: 'ok', f: 'write', key: '', value: 7, timeUs: 0 },
    { process: 1, type: 'invoke', f: 'read', key: '', value: null, timeUs: 0 },
    { process: 1, type: 'ok', f: 'read', key: '', value: 7, timeUs: 0 },
  ];
  const json = events.map(({ process, type, f, value }) => ({ process, type, f, value }));
  const edn = [
    '{:process 0, :type :invoke, :f :write, :value 7}',
    '{:process 0, :type :ok, :f :write, :value 7}',
    '{:process 1, :type :invoke, :f :read, :value nil}',
    '{:process 1, :type :ok, :f :read, :value 7}',
  ];

  it.each([
    ['EDN by line', edn.join('\n')],
    ['EDN with Windows line ends', edn.join('\r\n')],
    ['one vector', `[${edn.join('\n ')}]`],
    ['one vector in one line', `[${edn.join(' ')}]`],
    ['one list with comments', `; all\n(${edn.join(' ; {not this\n')}\n)`],
    ['a map over several lines', edn.join('\n').replaceAll(', ', ',\n ')],
    ['records with tags', edn.map((each) => `#jepsen.history.Op${each}`).join('\n')],
    ['JSON lines', json.map((each) => JSON.stringify(each)).join('\n')],
    ['a JSON array', JSON.stringify(json)],
    ['a JSON array that is laid out', JSON.stringify(json, null, 2)],
    ['processes as text', JSON.stringify(json).replaceAll(/"process":(\d)/g, '"process":"$1"')],
    ['processes with names', JSON.stringify(json).replaceAll(/"process":(\d)/g, '"client":"c$1"')],
    [
      'no processes',
      edn
        .join('\n')
        .replaceAll(/:process \d, /g, '')
        .replace(/(:invoke, :f :read.*)/, '$1'),
    ],
    ['lines for people', '0\t:invoke\t:write\t7\n0\t:ok\t:write\t7\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t7\n'],
    [
      'a log',
      [
        '2026-01-02 10:00:00,001{GMT}\tINFO\t[main] jepsen.core: Running test:\n {:nodes ["n1"]\n',
        '{:a {\n',
        '2026-01-02 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t7\n',
        '2026-01-02 10:00:00,002{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t7\n',
        'INFO  jepsen.util - :nemesis\t:info\t:start\tnil\n',
        'INFO  jepsen.util - 1\t:invoke\t:read\tnil\nINFO  jepsen.util - 1\t:ok\t:read\t7',
      ].join(''),
    ],
    [
      'whole operations',
      '{"client":0,"op":"write","value":7,"start":1,"end":2}\n{"client":1,"op":"read","value":7,"start":3,"end":4}',
    ],
  ])('%s', (name, text) => {
    for (const piece of [text.length, 1, 7]) {
      const read = eventsOf(text, { piece });
      expect(read.map(({ type, f, value }) => [type, f, value])).toEqual(
        events.map(({ type, f, value }) => [type, f, value]),
      );
      if (name !== 'no processes') expect(read.map(({ process }) => process)).toEqual([0, 0, 1, 1]);
    }
  });

  it('tells the line in which each record begins', () => {
    const { history } = readHistory(JSON.stringify(json, null, 2));
    expect([0, 1, 2, 3].map((event) => history.lineOf(event))).toEqual([2, 8, 14, 20]);
  });
});

describe('operations with the times of call and answer', () => {
  const call = (client: number, f: string, value: unknown, start: number, end: number | null, more = {}) =>
    JSON.stringify({ ClientId: client, Input: { Op: f, Value: value }, Call: start, Return: end, ...more });

  it('come in any order', () => {
    const text = [call(1, 'read', null, 5, 9, { Output: { Value: 3 } }), call(0, 'write', 3, 0, 6)].join('\n');
    expect(eventsOf(text).map(({ process, type, value }) => [process, type, value])).toEqual([
      [0, 'invoke', 3],
      [1, 'invoke', null],
      [0, 'ok', 3],
      [1, 'ok', 3],
    ]);
  });

  it('overlap where one ends in the instant in which another begins', () => {
    const text = [call(0, 'write', 1, 0, 10), call(1, 'write', 2, 10, 20), call(0, 'write', 3, 10, 30)].join('\n');
    expect(eventsOf(text).map(({ process, type, value }) => [process, type, value])).toEqual([
      [0, 'invoke', 1],
      [1, 'invoke', 2],
      // Another one of process 0, whose first has not ended yet.
      [10, 'invoke', 3],
      [0, 'ok', 1],
      [1, 'ok', 2],
      [10, 'ok', 3],
    ]);
  });

  it('may never be answered, be refused, or end in an error', () => {
    const text = [
      call(0, 'write', 1, 0, null),
      call(1, 'write', 2, 1, 2, { ok: false }),
      call(2, 'write', 3, 3, 4, { error: 'timeout' }),
    ].join('\n');
    expect(eventsOf(text).map(({ type }) => type)).toEqual(['invoke', 'invoke', 'fail', 'invoke', 'info']);
  });

  it('may have times of a calendar', () => {
    const operation = (f: string, start: string, end: string) =>
      `{"thread":"a","op":"${f}","value":1,"started":"2026-02-28T${start}Z","ended":"2026-03-01T${end}Z"}`;
    const text = `${operation('read', '23:59:59.5', '00:00:01')}\n${operation('write', '23:59:59.25', '00:00:00')}`;
    expect(eventsOf(text).map(({ f }) => f)).toEqual(['write', 'read', 'write', 'read']);
  });
});

describe('a queue that is drained', () => {
  const queue = { model: modelNamed('queue')! };
  const line = (process: number, type: string, f: string, value: string) =>
    `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;

  it('is one from which values were taken, at the same time, until there was none', () => {
    const text = [
      line(0, 'invoke', 'drain', 'nil'),
      line(1, 'invoke', 'enqueue', '5'),
      line(1, 'ok', 'enqueue', '5'),
      line(0, 'ok', 'drain', '[5]'),
      line(1, 'invoke', 'dequeue', 'nil'),
    ];
    const events = eventsOf(text.join(''), queue);
    expect(events.map(({ type, f, value }) => `${type} ${f} ${value}`)).toEqual([
      'invoke dequeue null',
      'invoke dequeue null',
      'invoke enqueue 5',
      'ok enqueue 5',
      'ok dequeue 5',
      'ok dequeue null',
      'invoke dequeue null',
    ]);
    expect(new Set(events.slice(0, 2).map(({ process }) => process)).size).toBe(2);
  });

  it('and nobody knows how far is refused', () => {
    expect(() => eventsOf(line(0, 'invoke', 'drain', 'nil'), queue)).toThrow(/the values that it removed are unknown/);
  });
});

describe('independent keys', () => {
  it('come as pairs with the value', () => {
    const text = [
      '{:process 0, :type :invoke, :f :write, :value [5 1]}',
      '{:process 0, :type :ok, :f :write, :value nil}',
      '{:process 0, :type :invoke, :f :read, :value ["a" nil]}',
      '{:process 0, :type :ok, :f :read, :value ["a" 3]}',
    ].join('\n');
    expect(eventsOf(text, { independent: true }).map(({ key, value }) => [key, value])).toEqual([
      ['5', 1],
      ['', null],
      ['a', null],
      ['a', 3],
    ]);
  });

  it('are left alone where a line has a key', () => {
    const line = '{"process":0,"type":"invoke","f":"cas","key":"x","value":[1,2],"timeUs":0}';
    expect(eventsOf(line, { independent: true })[0]).toMatchObject({ key: 'x', value: [1, 2] });
  });
});

it('a line without a time stands at that of the line before', () => {
  const text = '{"process":0,"type":"invoke","f":"read","timeUs":5}\n{"process":0,"type":"ok","f":"read"}';
  expect(eventsOf(text).map(({ timeUs }) => timeUs)).toEqual([5, 5]);
});

describe('malformed records', () => {
  it.each([
    ['hello', /expected a history: JSON/],
    ['{"process":0', /not JSON .*, expected a record like/],
    [
      '{"process":-1,"type":"invoke","f":"read"}',
      /expected the field 'process' to be a non-negative integer, found -1/,
    ],
    ['{"process":0,"type":"done","f":"read"}', /expected the type to be invoke, ok, fail or info, found "done"/],
    ['{"process":0,"f":"read"}', /the field 'type' is missing or empty/],
    ['{"process":0,"type":null,"f":"read"}', /the field 'type' is missing or empty/],
    ['{"process":0,"type":"ok"}', /expected the field 'f' to name an operation, found nothing/],
    [
      '{"process":0,"type":"ok","f":"read","timeUs":-1}',
      /expected "timeUs" to be a non-negative number of microseconds, found -1/,
    ],
    ['{"process":0,"type":"ok","f":"read","key":9007199254740993}', /beyond 2\^53/],
    ['{"process":0,"type":"ok","f":"read","value":[1e400]}', /beyond 2\^53/],
    ['{:process 0, :type :invoke', /expected '}', but the line ends/],
    ['{:process 0, :type :invoke\n{:process 0, :type :ok, :f :read}', /expected '}', but the line ends/],
    ['{:process 0, :type :done, :f :read}', /expected the type to be invoke, ok, fail or info, found "done"/],
    ['{:process 0, :type :ok}', /expected the field 'f' to name an operation, found nothing/],
    ['{"client":0,"op":"read","start":5,"end":4}', /ends at 4, before it starts at 5/],
    ['{"client":0,"op":3,"start":5,"end":6}', /expected the field 'f' to name an operation, .*found 3/],
    ['{"client":0,"op":"read","start":"noon","end":6}', /expected a time, found "noon"/],
  ])('%s', (record, message) => {
    try {
      readHistory(`\n\n${record}`);
      expect.unreachable();
    } catch (error) {
      expect(error).toBeInstanceOf(HistoryProblem);
      expect((error as HistoryProblem).line).toBe(3);
      expect((error as HistoryProblem).message).toMatch(message);
    }
  });

  it('are refused where values should be pairs, or time runs backwards', () => {
    expect(() => readHistory('{:process 0, :type :invoke, :f :write, :value 1}', { independent: true })).toThrow(
      /expected a pair \[key value\]/,
    );
    const line = (timeUs: number) => `{"process":0,"type":"invoke","f":"read","timeUs":${timeUs}}\n`;
    expect(() => readHistory(line(5) + line(4))).toThrow(/in time order, found 4 after 5/);
  });
});

it('columns give back every event as it was', async () => {
  await fc.assert(
    fc.property(fc.array(anyEvent(), { maxLength: 3000 }), (events) => {
      const history = new ColumnHistory();
      events.forEach((event, index) => {
        history.append(event, index + 1);
      });
      expect(Array.from({ length: history.length }, (_, index) => history.at(index))).toEqual(events);
      expect([history.at(-1), history.at(events.length)]).toEqual([undefined, undefined]);
    }),
    { numRuns: 50 },
  );
});

function anyEvent(): fc.Arbitrary<HistoryEvent> {
  const integer = fc.integer({ min: Number.MIN_SAFE_INTEGER, max: Number.MAX_SAFE_INTEGER });
  // Minus zero does not survive JSON, and equals zero.
  const value = fc.oneof(
    integer,
    fc.integer({ min: -5, max: 5 }),
    fc.string(),
    fc.constant(null),
    fc.array(fc.oneof(integer, fc.string())),
  );
  return fc.record({
    process: fc.nat(),
    type: fc.constantFrom('invoke' as const, 'ok' as const, 'fail' as const, 'info' as const),
    f: fc.constantFrom('write', 'cas'),
    key: fc.string(),
    value,
    timeUs: fc.nat(),
  });
}
