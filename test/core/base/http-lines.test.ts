import { METHODS, STATUS_CODES } from 'node:http';
import { expect, it } from 'vitest';
import {
  isInterim,
  parseRequestLine,
  parseStatusLine,
  requestLineAtStart,
} from '../../../src/core/base/text/http-lines.ts';

it('reads every method and status that Node knows', () => {
  for (const method of METHODS) expect(parseRequestLine(`${method} /a?b HTTP/1.1`)).toEqual([method, '/a?b', '1.1']);
  for (const [status, reason] of Object.entries(STATUS_CODES))
    expect(parseStatusLine(`HTTP/1.0 ${status} ${reason}`)).toEqual(['1.0', status, reason]);
  expect(parseStatusLine('HTTP/1.1 204')).toEqual(['1.1', '204', '']);
});

it.each(['GET key', 'get / HTTP/1.1', 'PRI * HTTP/2.0', 'HTTP/1.1 20 OK', 'HTTP/1.1 2000'])('refuses %s', (line) => {
  expect([parseRequestLine(line), parseStatusLine(line)]).toEqual([null, null]);
});

it('recognises a request only once its first line is complete', () => {
  expect(requestLineAtStart('GET / HTTP/1.1')).toBeNull();
  expect(requestLineAtStart('GET / HTTP/1.1\r\nHost')).toEqual(['GET', '/', '1.1']);
});

it('an upgrade answers its request, unlike the other informational responses', () => {
  expect([100, 101, 103, 200].filter(isInterim)).toEqual([100, 103]);
});
