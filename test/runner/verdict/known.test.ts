import { expect, it } from 'vitest';
import { isKnown } from '../../../src/runner/checks/findings.js';
import type { Expectations } from '../../../src/scenario/scenario.js';

const loss = { property: 'nothing-lost', window: 'a kill at the removal of /log in compact (a.py:25)' };
const exit = { property: 'exception', cause: 'exited with code 1: bad header at start (store)' };

it.each([
  ['nothing-lost', loss, true],
  ['nothing-lost after a kill at the removal of /log in compact (a.py:31)', loss, true],
  ['nothing-lost after a kill at the removal of /log in recover (a.py:25)', loss, false],
  ['nothing-lost after a kill', loss, false],
  [`linearizable after ${loss.window}`, loss, false],
  [`nothing-lost after ${loss.window}`, { property: loss.property }, false],
  ['exited with code 1: bad header at _Exit (store)', exit, true],
])('the entry "%s" accepts %j: %s', (text, failure, expected) => {
  expect(isKnown(failure, { known: [{ text }] } as unknown as Expectations)).toBe(expected);
});
