import { describe, expect, it } from 'vitest';
import { DiskSpace } from '../../../../src/programs/os/fs/disk-space.ts';
import { PAGE_BYTES } from '../../../../src/programs/os/fs/image.ts';
import type { RegularFile } from '../../../../src/programs/os/fs/inodes.ts';
import { FILE_LIMITS } from '../../../../src/programs/os/fs/limits.ts';
import { codeOf, shellAfter } from './shell.ts';

describe('a disk of three pages', () => {
  const sizeBytes = 3 * PAGE_BYTES;

  it.each([
    ['open f read', 0, 0],
    ['write mem/a x*20000', 0, 0],
    ['write a x; write a y 4095', 1, 1],
    ['write a x; write a y 100000', 2, 2],
    ['write a x*8192; truncate a 4096', 1, 1],
    ['reserve a 4096 1; reserve a 0 1', 2, 1],
    ['reserve a 0 8192; truncate a 9; truncate a 9', 2, 1],
    ['reserve a 0 8192; truncate a 9; truncate a 1', 1, 1],
    ['write a x; rm a', 0, 1],
    ['write a x; write b y; mv a b', 1, 2],
    ['write a x; open a; rm a', 1, 1],
    ['write a x; open a; rm a; exit', 0, 1],
    ['write a x; crash lost', 0, 1],
    ['write a x; crash kept', 1, 1],
  ])('after "%s" has used %i pages in %i allocations', (script, pages, allocations) => {
    const { storage, root } = shellAfter(script, { sizeBytes });
    expect(storage.space.reportFor(root)).toEqual({ totalBytes: sizeBytes, freeBytes: (3 - pages) * PAGE_BYTES });
    expect(storage.space.allocations).toBe(allocations);
  });

  it.each([
    ['write a x*8192; mkdir e', 'ok'],
    ['write a x*8193; mkdir e', 'ENOSPC'],
    ['write a x*8193; open b create; mkdir mem/e; write a y', 'ok'],
    ['write a x*8193; write b y', 'ENOSPC'],
    ['reserve a 0 12288; write a x 12287', 'ok'],
    ['reserve a 0 12288; write a x 12288', 'ENOSPC'],
    ['reserve a 0 12289', 'ENOSPC'],
  ])('answers "%s" with %s', (script, code) => {
    expect(codeOf(() => shellAfter(script, { sizeBytes }))).toBe(code);
  });

  it('takes the part of a write that fits, and only a mapping can exceed it', () => {
    const shell = shellAfter('', { sizeBytes });
    expect(shell.open('a').write(Buffer.alloc(20_000), 10)).toBe(sizeBytes - 10);
    expect(shell.storage.space).toMatchObject({ isLimited: true, isExceeded: false });
    shell.storage.store(shell.file('f'), 0, Uint8Array.of(1));
    expect(shell.storage.space.isExceeded).toBe(true);
  });

  it('reports ample space for everything else', () => {
    const shell = shellAfter('', { sizeBytes });
    const { space } = shell.storage;
    const reports = [
      space.reportFor(null),
      space.reportFor(shell.file('mem')),
      new DiskSpace(undefined).reportFor(shell.root),
    ];
    for (const { totalBytes } of reports) expect(totalBytes).toBe(256 * 2 ** 30);
  });
});

it("the limit on memory grows with the disk's size, and counts a tmpfs until a crash", () => {
  const space = new DiskSpace(2 ** 30);
  const add = (path: string, megabytes: number) =>
    space.noteChange({ path, nameCount: 1, isVolatile: true, dataBytes: megabytes * 2 ** 20 } as RegularFile);
  add('/a', 48);
  add('/b', 2000);
  space.requireMemory();
  add('/c', 1);
  space.recount({ hasCrashed: false });
  expect(() => space.requireMemory()).toThrow(
    'has more than 2048 MB in files. The largest is /b, with 2000 MB. To allow',
  );
  space.recount({ hasCrashed: true });
  space.recount({ hasCrashed: false });
  space.requireMemory();
});

it.each([
  ['bytesAtOnce', FILE_LIMITS.bytesAtOnce, 1, 'more than 1024 MB'],
  ['changesAtOnce', 0, FILE_LIMITS.changesAtOnce, 'file changes without blocking'],
])('a process may reach the limit %s, but not exceed it', (_, bytes, changes, message) => {
  const shell = shellAfter('');
  for (let change = 0; change < changes; change += 1) shell.storage['log'].begin(bytes);
  expect(() => shell.run('write f x')).toThrow(message);
  expect(shell.run('exit; write f x').listing).toBe('f=xld');
});

it('a node may reach the limit on unsynced changes, but not exceed it', () => {
  const shell = shellAfter('', { syncsTakeTime: true });
  shell.disk.journal.written = FILE_LIMITS.unsyncedChanges;
  shell.run('write f x');
  expect(() => shell.run('write f y')).toThrow('without a sync');
});

it.each([
  ['fault ENOSPC; write a x', 'ENOSPC', 1, 1, undefined],
  ['fault ENOSPC a once may-exit; write a x', 'ENOSPC', 1, 0, true],
  ['fault ENOSPC f once may-exit; write f x*5000', 'ok', 1, 1, true],
  ['fault ENOSPC; write f x*5000', 'ok', 1, 1, undefined],
  ['fault ENOSPC b; write a x', 'ok', 0, 1, undefined],
  ['fault ENOSPC; write mem/a x', 'ok', 0, 1, undefined],
  ['fault ENOSPC; kill; write f x 5000', 'ok', 0, 1, undefined],
  ['fault EIO; write a x', 'ok', 0, 1, undefined],
  ['fault EIO f once may-exit; write f x; sync', 'ok', 1, 0, true],
])('"%s" gives %s, reports %i errors, leaves %i faults, and waives an exit: %s', (script, ...expected) => {
  const shell = shellAfter('');
  const code = codeOf(() => shell.run(script));
  const { errors, waivesExit } = shell.disk.health;
  expect([code, shell.reportedErrors, errors.length, waivesExit]).toEqual(expected);
});

it.each([
  ['write f x', 'f', 'EIO', 1],
  ['write f x', null, 'EIO', 1],
  ['write f x', 'd', null, 0],
  ['write a x', null, null, 1],
  ['write a x; truncate f 1; write f x; msync f 0; complete', 'f', null, 1],
  ['truncate f 1', 'f', null, 0],
  ['truncate f 1; write f x', 'f', 'EIO', 1],
  ['write f x; fsync f', null, null, 2],
])('if f fails after "%s", a sync of %s returns %s', (script, path, ...expected) => {
  const shell = shellAfter(`${script}; fault EIO f`, { syncsTakeTime: true });
  expect([shell.storage.sync(path === null ? null : shell.file(path)).error, shell.storage.flushes]).toEqual(expected);
});

it('each file that was open during a failure reports it once', () => {
  const shell = shellAfter('write f x; fault EIO');
  const [one, two] = [shell.open('f'), shell.open('f')];
  const syncs = [one.sync(), one.sync(), two.sync(), shell.open('f').sync()];
  expect(syncs.map(({ error }) => error)).toEqual(['EIO', null, 'EIO', null]);
});

it.each([
  ['tail', 0, 'write a bb; write b bb; write a bb 2', 'a=bbcb b=bb'],
  ['tail', 0.5, 'write a bbbb; write a bb 1', 'a=bbrb'],
  ['tail', 0.5, 'write a bbbb; truncate a 2', 'a=br'],
  ['tail', 0, 'write a bb; write b bb; truncate b 0', 'a=cb b='],
  ['tail', 0, 'write a bb; write b bb; mv a b', 'b=cb'],
  ['tail', 0, 'write a bb; ln a b; rm a', 'b=cb'],
  ['random', 0, 'write a bb; write a bb 2; write b bb', 'a=cbbb b=bb'],
  ['truncate', 0.5, 'write a bbbb', 'a=bb'],
  ['random', 0, 'write mem/a b', 'mem/a=b'],
] as const)('corruption "%s" that draws %d after "%s" leaves %s', (how, draw, script, expected) => {
  const shell = shellAfter(script);
  const damage = shell.storage.corrupt(how, () => draw);
  expect(shell.listing).toBe(expected);
  expect(damage?.truncated).toBe(how === 'truncate' ? true : undefined);
});

it.each([
  ['exit', true],
  ['crash kept', false],
])('after "%s", a huge tmpfs file stops writes: %s', (script, isStopped) => {
  const shell = shellAfter('');
  shell.storage.space.noteChange({ nameCount: 1, isVolatile: true, dataBytes: 2 ** 31 } as RegularFile);
  const file = shell.open('f').inode as RegularFile;
  // The stores to a mapping cannot fail.
  file.mappings.add({ follow() {}, collect: () => shell.storage.store(file, 0, Uint8Array.of(1)) });
  shell.run(script);
  if (isStopped) expect(() => shell.run('write a x')).toThrow('in files');
  else expect(shell.run('write a x').contents.a).toBe('x');
});

it('data whose sync was falsely acknowledged can still fail', () => {
  const shell = shellAfter('write f x; lie; fsync f; complete; fault EIO', { syncsTakeTime: true });
  shell.disk.journal.changeLies(-1);
  expect(shell.open('f').sync().error).toBe('EIO');
});
