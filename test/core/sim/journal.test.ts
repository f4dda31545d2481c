import { expect, it } from 'vitest';
import { Journal, type StoredHandle } from '../../../src/core/sim/disk/journal.ts';

it.each([
  [false, ['third']],
  [true, ['third', 'second', 'first']],
])('keeps only a prefix of the writes in a torn crash (lying sync: %s)', (isLying, expected) => {
  const undone: unknown[] = [];
  const handle = { undo: (data: unknown) => undone.push(data), settle() {} } as unknown as StoredHandle;
  const journal = new Journal(false);
  if (isLying) journal.changeLies(1);
  journal.record(handle, 'first', true);
  journal.startSync([]);
  journal.endSync([]);
  journal.record(handle, 'second', true);
  journal.record(handle, 'third', true);
  expect(journal.crash([], 1)).toBe(expected.length);
  expect(undone).toEqual(expected);
});
