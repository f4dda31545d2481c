import { describe, expect, it } from 'vitest';
import { causeOfException } from '../../src/core/base/text/causes.ts';
import { withoutNumbers } from '../../src/core/base/text/without-numbers.ts';
import { drawIndex, randomStream } from '../../src/core/sim/random/random.ts';
import { causeOfEnding } from '../../src/programs/shared/causes.ts';

const exit = (log: string) => causeOfEnding({ text: 'exited with code 1', isExit: true }, log.split('\n'));

describe('the cause of an exit', () => {
  it.each([
    ['2026/01/01 00:00:07 the identity file is empty', 'exited with code 1: the identity file is empty'],
    [
      '1001:M 01 Jan 2026 00:00:02.345 # Fatal error loading the DB at offset 812\n1001:M 01 Jan 2026 00:00:02.345 # Exiting',
      'exited with code 1: # Fatal error loading the DB at offset N … # Exiting',
    ],
    [
      'panic: runtime error: index out of range [7] with length 3\ngoroutine 9 [running]:\nruntime.goPanicIndex(0x7, 0x3)\n\truntime/panic.go:115 +0x7\nmain.(*Log).at(0x14, {0x1, 0x2})\n\texample.com/a/log.go:29 +0x1b',
      'panic: runtime error: index out of range [N] with length N at main.(*Log).at (log.go:29)',
    ],
    [
      'Traceback (most recent call last):\n  File "/home/a.py", line 9, in <module>\n    load()\n  File "/home/a.py", line 4, in load\n    rows[12]\nKeyError: 12',
      'KeyError: N at load (a.py:4)',
    ],
    [
      'SyntaxError: Unexpected end of JSON input\n    at JSON.parse (<anonymous>)\n    at load (/project/db.js:7:15)\n    at node:internal/main:1:1\nNode.js v22.3.0',
      'SyntaxError: Unexpected end of JSON input at load (db.js:7)',
    ],
    [
      'Exception in thread "main" java.io.EOFException: at 512\n\tat org.Log.read(Log.java:80)',
      'Exception in thread "main" java.io.EOFException: at N at org.Log.read(Log.java:80)',
    ],
    ["thread 'main' panicked at src/log.rs:2:5:\nbad checksum 0x1f", 'panic: bad checksum N at log.rs:2'],
    ['Error: survived\n    at f (a.js:1:1)\none\ntwo\nthree\nfour\nno data', 'exited with code 1: no data'],
  ])('is found in %j', (log, cause) => expect(exit(log)).toBe(cause));

  it('ignores the last line after a signal, unless it is an error', () => {
    const ending = { text: 'was ended by signal 11', isExit: false, frame: 'lookup (server)' };
    expect(causeOfEnding(ending, ['GET /a'])).toBe('was ended by signal 11 at lookup (server)');
    expect(causeOfEnding(ending, ['Assertion `n > 0` failed'])).toContain('Assertion');
  });
});

it('tells exceptions apart by their top frame', () => {
  const at = (frame: string) => causeOfException(`Error: no row 17\n    at ${frame}\n    at main (a.js:1:1)`);
  expect(at('read (file:///x/y/a.js?v=3:4:9)')).toBe('Error: no row N at read (a.js:4)');
  expect(at('write (src/a.js:9:1)')).toBe('Error: no row N at write (a.js:9)');
});

it('ignores every generated number, address and ID, and keeps the words', () => {
  const random = randomStream('causes', 'test');
  const hex = (length: number) => Array.from({ length }, () => drawIndex(random, 16).toString(16)).join('');
  for (let round = 0; round < 300; round += 1) {
    const [id, number] = [[8, 4, 4, 4, 12].map(hex).join('-'), drawIndex(random, 2000) - 1000];
    const text = `bad face ${number} in wal-${drawIndex(random, 99)}.log at 0x${hex(9)} of ${id}, member ${hex(15)}0`;
    expect(withoutNumbers(text)).toBe('bad face N in wal-N.log at N of N, member N');
  }
});
