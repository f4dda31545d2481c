import { expect, it } from 'vitest';
import type { Request } from '../../../../src/core/models/client.ts';
import { register } from '../../../../src/core/models/register.ts';
import { carryOut, newerThan } from '../../../../src/protocols/replication/hash-ring/entries.ts';

const request = (session: number, f: string, value: number | null): Request => ({
  type: 'Request',
  session,
  sequence: 1,
  operation: { f, key: 'x', value },
});

it.each([
  ['a retried write', request(1, 'write', 1)],
  ['a read', request(3, 'read', null)],
])('keeps a value that %s confirmed, although a later epoch left an unacknowledged write', (_, confirming) => {
  const first = carryOut(register, undefined, request(1, 'write', 1), 1).entry!;
  const unacknowledged = carryOut(register, undefined, request(2, 'write', 2), 2).entry!;
  const confirmed = carryOut(register, first, confirming, 3).entry!;
  expect(confirmed.value).toBe(1);
  expect(newerThan({ x: unacknowledged }, { x: confirmed })).toEqual({});
});
