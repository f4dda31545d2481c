import { expect, it } from 'vitest';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';

function diskWith(durable: readonly string[], unsynced: readonly string[] = []) {
  const disk = new NodeDisk(false);
  const log = disk.log<string>('log');
  const sync = () => {
    disk.journal.startSync(disk.synced);
    disk.journal.endSync(disk.synced);
  };
  for (const entry of durable) log.append(entry);
  sync();
  for (const entry of unsynced) log.append(entry);
  return { disk, log, sync };
}

it.each(['tail', 'random'] as const)('corruption "%s" hits only a durable record', (where) => {
  const { disk } = diskWith(['a', 'b'], ['c']);
  expect(disk.flipBits(where, () => 0.99)).toEqual({ file: 'log', index: 2 });
});

it('a start finds the first damaged record that has not been compacted', () => {
  const { disk, log } = diskWith(['a', 'b', 'c']);
  disk.flipBits('random', () => 0);
  disk.flipBits('tail', () => 0);
  expect(disk.findDamage()).toEqual([{ file: 'log', index: 1 }]);
  log.compact(2);
  expect(disk.findDamage()).toEqual([{ file: 'log', index: 3 }]);
});

it.each([
  [true, []],
  [false, [{ file: 'log', index: 2 }]],
])('overwriting a record repairs it only if the write is synced (%s)', (isSynced, expected) => {
  const { disk, log, sync } = diskWith(['a', 'b']);
  disk.flipBits('tail', () => 0);
  log.truncate(1);
  log.append('z');
  if (isSynced) sync();
  disk.crash();
  expect(disk.findDamage()).toEqual(expected);
});
