import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ParsedEvent } from '../../../src/core/histories/parsed-event.ts';
import { HistoryReader } from '../../../src/tools/check/readers/reader.ts';

function read(text: string, chunk = text.length) {
  const events: ParsedEvent[] = [];
  const reader = new HistoryReader(() => ({ take: (event) => void events.push(event) }));
  for (let at = 0; at < text.length; at += chunk) reader.read(text.slice(at, at + chunk));
  reader.end();
  return { events, warnings: reader.file.warnings.list(false) };
}

const eventsOf = (text: string, chunk?: number) => read(text, chunk).events;

describe('a CSV history', () => {
  it('has the events of the same history in JSON, for any delimiter, line ending and chunk size', async () => {
    const word = fc.string({ unit: fc.constantFrom(...'ab,;"\n|') }).map((text) => `x${text}`);
    const event = fc.record({
      process: fc.nat(3),
      type: fc.constantFrom('invoke', 'ok'),
      f: fc.constant('write'),
      key: fc.constantFrom('007', '7', 'x'),
      value: fc.oneof(fc.integer(), fc.constant(null), word, fc.tuple(fc.nat(), word)),
    });
    const delimiters = fc.constantFrom(',', ';', '\t', '|');
    const endings = fc.constantFrom('\n', '\r\n', '\r');
    const quoted = (value: unknown) =>
      value === null ? '' : `"${(typeof value === 'string' ? value : JSON.stringify(value)).replaceAll('"', '""')}"`;
    const events = fc.array(event, { minLength: 1 });
    const property = fc.property(
      events,
      delimiters,
      endings,
      fc.integer({ min: 1, max: 50 }),
      (all, by, end, chunk) => {
        const rows = all.map(({ process, type, f, key, value }, index) => [
          index,
          process,
          type,
          f,
          key,
          quoted(value),
        ]);
        const lines = [['Export'], [], ['', 'Client', 'Type', 'Op', 'Key', 'Value'], ...rows, ['', '']];
        const json = all.map((each) => JSON.stringify(each)).join('\n');
        expect(eventsOf(lines.map((cells) => cells.join(by)).join(end), chunk)).toEqual(eventsOf(json));
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });

  it('may have one row per operation', () => {
    const json = [
      { client: 'a', op: 'write', input: 1, output: null, start: 0, end: 5 },
      { client: 'b', op: 'read', output: 1, start: 3, end: 4 },
      { client: 'a', op: 'write', input: 2, output: null, start: 6 },
    ];
    const csv = 'client,op,input,output,start (ms),end (ms)\na,write,1,,0,5\nb,read,,1,3,4\na,write,2,,6,\n';
    expect(eventsOf(csv)).toEqual(eventsOf(JSON.stringify(json)));
  });

  it.each([
    ['0,invoke,cas,[1,2]', "quote cells that contain ','"],
    ['0,invoke,write,"1\n0,ok,write,1', 'a quoted cell is not closed'],
  ])('rejects %j', (row, message) => {
    expect(() => eventsOf(`process,type,f,value\n${row}\n`)).toThrow(message);
  });
});

describe('the times of a CSV history with semicolons', () => {
  const calls = (...times: string[]) => ['op;value;start;end', ...times.map((each) => `write;1;${each}`)].join('\n');

  it('give the same events and warnings with decimal commas as with points, and leave values as they are', async () => {
    const time = fc
      .tuple(
        fc.oneof(
          fc.nat(3),
          fc.nat(2000),
          fc.maxSafeNat().map((large) => Math.floor(large / 2)),
        ),
        fc.nat(999),
        fc.nat(4),
      )
      .map(([whole, fraction, digits]) => [whole, String(fraction).padStart(3, '0').slice(0, digits)])
      .map(([whole, fraction]) => (fraction === '' ? `${whole}` : `${whole}.${fraction}`));
    // The last time shows that the commas are decimal ones.
    const LAST = '9000000000000000000.5';
    const property = fc.property(
      fc.array(time, { minLength: 1 }),
      fc.constantFrom('start;end', 'time', 'timestamp', 'time_us'),
      fc.constantFrom('1,5', '1,000', '2.5'),
      fc.integer({ min: 1, max: 50 }),
      (drawn, columns, value, chunk) => {
        const times = [...drawn, '2000.5'];
        if (columns === 'time_us') times.sort((left, right) => Number(left) - Number(right));
        const fileWith = (mark: string) => {
          const rows = times.map((each, index) => {
            const cells = (columns === 'start;end' ? `${each};${LAST}` : each).replaceAll('.', mark);
            const type = columns === 'start;end' || index % 2 === 1 ? 'ok' : 'invoke';
            return `${index >> 1};${type};write;${value};${cells}`;
          });
          return [`process;type;f;value;${columns}`, ...rows].join('\n');
        };
        const withCommas = read(fileWith(','), chunk);
        expect(withCommas).toEqual(read(fileWith('.')));
        expect(String(withCommas.events[0]!.value)).toBe(value);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });

  it.each([[['1,000;2,500', '2,600;2,7']], [['0,125;2,500']], [['1,000;1000,500']], [['-1,5;1,5E+3']], [['1.5;2,5']]])(
    'have decimal commas in %j',
    (times) => {
      expect(read(calls(...times))).toEqual(read(calls(...times).replaceAll(',', '.')));
    },
  );

  it.each([[['1,000;2,500']], [['999;1,000']]])('are refused in %j, because a comma could group digits', (times) => {
    expect(() => read(calls(...times))).toThrow(/found "1,000".*the comma could be a thousands separator/);
  });

  it('are refused in a column of microseconds, with the same cause', () => {
    expect(() => read('process;type;f;time_us\n0;invoke;read;1,000')).toThrow('could be a thousands separator');
  });

  it.each([
    ['a value has the only decimal comma', 'op;value;start;end\nwrite;1,5;1,000;2,500'],
    ['a point could group digits', calls('1.000;1.200', '999,5;1300,5')],
    ['a time has several commas', calls('0,5;1,000,000')],
    ['the file has another delimiter', 'op,value,start,end\nwrite,1,"1,5","2,5"'],
  ])('are refused if %s', (_, text) => {
    expect(() => read(text)).toThrow(/expected a time|may separate decimals or thousands/);
  });

  it('give a doubt if they merely verify the order of the lines, and a comma could group digits', () => {
    expect(read('process;type;f;time\n0;invoke;read;999\n0;ok;read;1,000').warnings).toEqual([
      { line: 3, isDoubt: true, message: expect.stringContaining('the comma could be a thousands separator') },
    ]);
  });
});
