import { describe, expect, it, vi } from 'vitest';
import { CopyingDisk } from '../../../../src/core/sim/disk/copying-disk.ts';
import { DiskFeeds } from '../../../../src/core/sim/disk/disk-feeds.ts';
import { DiskHealth, endErrors } from '../../../../src/core/sim/disk/disk-health.ts';
import type { Disk } from '../../../../src/core/sim/disk/disk-types.ts';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { FeedTable } from '../../../../src/core/sim/listening/feed-table.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';

function sync({ journal, synced }: NodeDisk): void {
  journal.startSync(synced);
  journal.endSync(synced);
}

const filesOf = (disk: Disk) => ({ cell: disk.cell<unknown>('cell', 0), log: disk.log('log'), map: disk.map('map') });
type Files = ReturnType<typeof filesOf>;

/** A disk with five durable writes. */
function filled(isInstant = false) {
  const disk = new NodeDisk(isInstant);
  const files = filesOf(disk);
  files.cell.value = [1];
  files.map.set('k', [1]);
  for (const entry of 'abc') files.log.append(entry);
  if (!isInstant) sync(disk);
  return { disk, journal: disk.journal, ...files };
}

it.each<[string, (files: Files) => unknown, boolean, unknown[]]>([
  ['onCell', ({ cell }) => (cell.value = 'v'), true, ['cell', 'v']],
  ['onCell', ({ cell }) => cell.writeUnforced('v'), false, ['cell', 'v']],
  ['onAppend', ({ log }) => log.append('v'), true, ['log', 4, 'v', true]],
  ['onAppend', ({ log }) => log.appendUnforced('v'), false, ['log', 4, 'v', false]],
  ['onTruncate', ({ log }) => log.truncate(2), true, ['log', 2]],
  ['onCompact', ({ log }) => log.compact(2), true, ['log', 2]],
  ['onMap', ({ map }) => map.set('k', 'v'), true, ['map', 'k', 'v']],
  ['onMap', ({ map }) => map.setUnforced('k', 'v'), false, ['map', 'k', 'v']],
  ['onMap', ({ map }) => map.delete('k'), true, ['map', 'k', undefined]],
])('a write reaches %s, and needs a sync if it is forced (%#)', (feed, write, isForced, expected) => {
  const { disk, journal } = filled();
  const listener = vi.fn();
  const hashed: unknown[] = [];
  journal.watcher = new DiskFeeds(2 as NodeId, { [feed]: listener } as unknown as FeedTable);
  journal.strict = (value) => hashed.push(value);
  const files = filesOf(new CopyingDisk(disk, {} as never));
  write(files);
  expect(listener.mock.calls).toEqual([[2, ...expected]]);
  expect(hashed.includes('v')).toBe(expected.includes('v'));
  expect(journal.needsSync).toBe(isForced);
  files.log.force();
  expect(journal.needsSync).toBe(true);
});

it('a write that changes nothing is not recorded', () => {
  const { journal, cell, log, map } = filled();
  cell.value = [1];
  map.set('k', [1]);
  log.truncate(3);
  log.compact(1);
  expect(journal.unsynced).toBe(0);
});

it('the initial value of a cell is frozen like a written one', () => {
  const disk = new NodeDisk(true);
  disk.journal.freeze = Object.freeze;
  expect(Object.isFrozen(disk.cell('cell', {}).value)).toBe(true);
});

describe('a log', () => {
  it.each([
    [1, 0, 9, 'abc'],
    [1, 0, 0, ''],
    [1, 2, 3, 'bc'],
    [2, 2, Infinity, 'bc'],
    [2, 2, 2, 'b'],
    [3, 2, 1, ''],
    [3, 0, 0, ''],
    [3, 4, 9, ''],
  ])('that starts at %i has, from %i to %d, the entries "%s"', (firstKept, first, last, expected) => {
    const { log } = filled();
    log.compact(firstKept);
    expect(log.slice(first, last)).toEqual([...expected]);
  });

  it.each([
    [0, 1, 'entry 1 was removed by compact; the first remaining entry is 3. Read from'],
    [2, 3, 'entry 2 was removed'],
    [3, undefined, 'two inclusive indexes'],
    [undefined, 3, 'two inclusive indexes'],
  ])('that starts at 3 rejects a slice from %s to %s', (first, last, message) => {
    const { log } = filled();
    log.compact(3);
    expect(() => log.slice(first!, last!)).toThrow(message);
  });

  it.each([
    ['truncate', 1, 1, 1],
    ['compact', 4, 3, 3],
    ['compact', 5, 0, 4],
  ] as const)('after %s(%i) has %i durable entries, and %i after its own sync', (method, index, before, after) => {
    const { disk, journal, log, cell } = filled();
    cell.value = 2;
    journal.startSync(disk.synced);
    log[method](index);
    expect(log).toMatchObject({ durableLength: before, survivingLength: before });
    journal.endSync(disk.synced);
    expect(log.durableLength).toBe(before);
    sync(disk);
    expect(log.durableLength).toBe(after);
    const instant = filled(true).log;
    instant[method](index);
    expect(instant.durableLength).toBe(after);
  });

  it('does not become durable by a truncation of its unsynced tail', () => {
    const { disk, journal, log } = filled();
    log.append('d');
    journal.startSync(disk.synced);
    log.append('e');
    log.append('f');
    log.truncate(5);
    expect(log).toMatchObject({ durableLength: 3, survivingLength: 3 });
    journal.endSync(disk.synced);
    expect(log.durableLength).toBe(4);
  });

  it('has its earlier hash after a crash has undone a compaction', () => {
    const { disk, log } = filled();
    const hash = log.prefixHash(3);
    log.compact(3);
    disk.crash();
    expect(log.prefixHash(3)).toBe(hash);
  });

  it('has a hash for each prefix that it holds or has just compacted', () => {
    const { log } = filled();
    const hashes = () => [1, 2, 3, 4].map((length) => log.prefixHash(length));
    const [, two, three] = hashes();
    log.compact(3);
    expect(hashes()).toEqual([NaN, two, three, NaN]);
    log.truncate(2);
    log.append('x');
    expect(log.prefixHash(3)).not.toBe(three);
    log.append('y');
    log.append('z');
    log.truncate(4);
    expect(log.prefixHash(4)).toBeGreaterThan(0);
  });
});

describe('a journal', () => {
  it('runs one sync at a time, and starts it again for the next process', () => {
    const { journal, log } = filled();
    log.append('d');
    journal.startSync([]);
    expect(journal).toMatchObject({ needsSync: false, isSyncing: true, reported: 5, inFlight: 1 });
    expect(journal.outliveProcess()).toBe(true);
    expect(journal).toMatchObject({ needsSync: true, isSyncing: false });
  });

  it.each([false, true])('loses the writes that it keeps back (instant: %s)', (isInstant) => {
    const { disk, journal, log } = filled(isInstant);
    journal.keepBack();
    log.appendUnforced('d');
    expect(journal).toMatchObject({ inFlight: 0, unsynced: 1, forced: 5 });
    expect(journal.outliveProcess()).toBe(false);
    expect(disk.crash()).toBe(1);
    expect(journal).toMatchObject({ written: 5, reported: isInstant ? 0 : 5 });
    expect(journal.outliveProcess()).toBe(true);
    journal.keepBack();
    journal.stopKeepingBack();
    expect(journal.outliveProcess()).toBe(true);
  });

  it('is idle after a torn crash', () => {
    const { disk, journal, log } = filled();
    log.append('d');
    log.append('e');
    journal.startSync([]);
    disk.crash(1);
    expect(journal).toMatchObject({ written: 6, durable: 6, reported: 6, forced: 6, isSyncing: false });
  });

  it.each([false, true])('keeps its pending writes when it is rebased (syncing: %s)', (isSyncing) => {
    const { journal, log } = filled();
    log.append('d');
    if (isSyncing) journal.startSync([]);
    log.appendUnforced('e');
    expect(journal.rebase()).toBe(5);
    expect(journal).toMatchObject({ written: 2, forced: 1, durable: 0, reported: 0, isSyncing });
    if (isSyncing) expect(journal.endSync([])).toBe(1);
  });

  it.each([false, true])('loses a falsely acknowledged write unless a real sync follows (%s)', (isSynced) => {
    const { disk, journal, cell, log } = filled(true);
    journal.changeLies(1);
    cell.value = 2;
    journal.changeLies(-1);
    if (isSynced) log.append('d');
    expect([disk.crash(), disk.crash(), cell.durable]).toEqual(isSynced ? [0, 0, 2] : [1, 0, [1]]);
  });
});

it.each([
  ['backup', true, 'backup'],
  ['backup', false, 'empty'],
  ['empty', true, 'empty'],
] as const)('a disk that is exchanged for "%s" (backed up: %s) is "%s"', (what, hasBackup, expected) => {
  const contentsOf = ({ cell, log, map }: Files) => ({
    cell: [cell.value, cell.durable],
    log: [log.slice(1, 9), log.length, log.durableLength, log.survivingLength, log.prefixHash(log.length)],
    map: [map.size, map.durable('k')],
  });
  const { disk, ...files } = filled(true);
  if (hasBackup) disk.backUp();
  files.cell.value = 2;
  files.log.append('d');
  files.log.compact(3);
  files.map.set('other', 2);
  disk.flipBits('tail', () => 0);
  expect(disk.exchange(what)).toBe(expected);
  expect(contentsOf(files)).toEqual(contentsOf(expected === 'backup' ? filled() : filesOf(new NodeDisk(true))));
  expect(disk.health.damage).toBeNull();
});

it.each([
  ['tail', 1, ['log 3']],
  ['tail', 3, ['log 3']],
  ['tail', 4, [null]],
  ['random', 2, ['cell null', 'log 2', 'log 3', 'map null']],
] as const)('corruption "%s" of a disk whose log starts at %i can hit %j', (where, firstKept, expected) => {
  const { disk, log } = filled();
  disk.mount(() => ({ name: 'files' }) as never, { now: () => 0, isEnding: () => false });
  log.compact(firstKept);
  const hits = [0, 0.25, 0.5, 0.99].map((draw) => disk.flipBits(where, () => draw));
  expect([...new Set(hits.map((hit) => hit && `${hit.file} ${hit.index}`))]).toEqual(expected);
});

it('overlapping faults of a disk combine, and end separately', () => {
  const health = new DiskHealth();
  health.slowFactors.push(2, 3);
  health.errors.push({ id: 1, code: 'EIO', path: null }, { id: 2, code: 'EIO', path: null });
  endErrors(health, 1);
  endErrors(health, 1);
  expect(health).toMatchObject({ slowness: 6, isBroken: false, errors: [{ id: 2 }] });
});

it('a copying disk reports the values that it cannot copy', () => {
  const cannotCopy = vi.fn();
  new CopyingDisk(new NodeDisk(true), { cannotCopy }).log('log').append(() => {});
  expect(cannotCopy.mock.calls).toEqual([['a function']]);
});
