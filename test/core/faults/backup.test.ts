import { expect, it } from 'vitest';
import { NodeDisk } from '../../../src/core/sim/disk/node-disk.ts';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';

function written() {
  const disk = new NodeDisk(true);
  const files = { cell: disk.cell('term', 0), log: disk.log<string>('log'), map: disk.map<number>('votes') };
  files.cell.value = 3;
  for (const entry of ['a', 'b', 'c']) files.log.append(entry);
  files.log.compact(2);
  files.map.set('x', 1);
  return { disk, ...files };
}

it('a disk is restored from its latest backup or emptied', () => {
  const { disk, cell, log, map } = written();
  const hash = log.prefixHash(3);
  disk.backUp();
  cell.value = 9;
  log.truncate(2);
  log.append('z');
  map.delete('x');
  const later = disk.cell('later', 'nothing');
  later.value = 'something';
  disk.exchange('backup');
  expect([cell.value, cell.durable, log.slice(2, 3), log.firstIndex, map.get('x'), later.value]).toEqual([
    ...[3, 3, ['b', 'c'], 2, 1, 'nothing'],
  ]);
  expect([log.prefixHash(3), log.durableLength]).toEqual([hash, 3]);
  disk.exchange('empty');
  expect([cell.value, log.length, log.firstIndex, map.size]).toEqual([0, 0, 1, 0]);
});

it('is also replaced if the node is already down', () => {
  const { trace, result } = recorded(
    scenarioOf(`nodes: 3
clients: { count: 2, rate: 20/s }
run: { for: 3s, settle: 1s }
faults: [{ at: 1s, crash: n2, for: 1s }, { at: 1500ms, restore: n2, for: 1s }]
expect: { always: [linearizable], eventually: [], sometimes: [disk-emptied] }`),
  );
  expect(trace.filter(({ kind }) => kind === 'restart').map(({ timeUs }) => timeUs)).toEqual([2_500_000]);
  expect(result.marks).toContain('disk-emptied');
});
