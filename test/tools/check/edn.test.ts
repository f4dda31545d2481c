import { describe, expect, it } from 'vitest';
import { EdnProblem, EdnReader } from '../../../src/tools/check/readers/records/edn.ts';

const read = (value: string) => new EdnReader(`{:value ${value}}`).readMap().value;

describe('EDN as JSON data', () => {
  it.each<[string, unknown]>([
    ['nil', null],
    ['true', true],
    ['-12', -12],
    ['+7', 7],
    ['5N', 5],
    ['9223372036854775807', '9223372036854775807'],
    ['1.5e3', 1500],
    ['1e400', '1e400'],
    ['1.5M', '1.5M'],
    ['1/3', '1/3'],
    [':read', 'read'],
    [':a.b/c', 'a.b/c'],
    ['symbol', 'symbol'],
    ['"a \\"b\\" \\n \\u00e9"', 'a "b" \n é'],
    ['\\a', 'a'],
    ['\\newline', '\n'],
    ['\\u0041', 'A'],
    ['\\(', '('],
    ['[1 [2, 3] nil]', [1, [2, 3], null]],
    ['(1 2)', [1, 2]],
    ['#{3 1}', [3, 1]],
    [
      '[[:append 1 2] [:r 3 nil]]',
      [
        ['append', 1, 2],
        ['r', 3, null],
      ],
    ],
    ['{:a 1, "b" 2, 3 4}', { a: 1, b: 2, 3: 4 }],
    ['#inst "2020-01-01"', '2020-01-01'],
    ['#jepsen.independent.Tuple [1 2]', [1, 2]],
    ['#_ ignored 4', 4],
    ['##Inf', '##Inf'],
    ['[]', []],
  ])('%s', (text, value) => {
    expect(read(text)).toEqual(value);
  });

  it('drops tags and comments around the map', () => {
    expect(new EdnReader('#jepsen.history.Op{:f :read} ; a read').readMap()).toEqual({ f: 'read' });
  });

  it('goes on over several lines, and says in which one something is wrong', () => {
    expect(new EdnReader('{:f :read ; a read\n :value 1}').readMap()).toEqual({ f: 'read', value: 1 });
    try {
      new EdnReader('{:f :read\n :value}').readMap();
      expect.unreachable();
    } catch (error) {
      expect(error).toMatchObject({ line: 2, message: 'a map key has no value at column 9' });
    }
  });

  it('takes a map with any key for plain data', () => {
    expect(Object.entries(new EdnReader('{"__proto__" {:a 1}}').readMap())).toEqual([['__proto__', { a: 1 }]]);
  });

  it.each([
    ['[1 2', "expected ']', but the line ends at column 9"],
    ['{:a 1', "expected '}', but the line ends at column 6"],
    ['{:a}', 'a map key has no value at column 5'],
    ['{:a [1}', "expected ']', found '}' at column 7"],
    ['{:a "b}', 'unterminated string at column 8'],
    ['{:a 1} 2', "expected one map per line, found '2' after it at column 8"],
    ['{:a "\\u12"}', 'expected four hexadecimal digits after \\u at column 7'],
    ['[:a 1]', "expected a map, found '[:a 1]' at column 1"],
  ])('refuses %s', (text, message) => {
    const parse = () => new EdnReader(text.startsWith('[1') ? `{:a ${text}` : text).readMap();
    expect(parse).toThrow(EdnProblem);
    expect(parse).toThrow(message);
  });
});
