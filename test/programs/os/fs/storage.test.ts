import { describe, expect, it, vi } from 'vitest';
import type { DiskWatcher } from '../../../../src/core/sim/disk/journal.ts';
import { Fingerprints } from '../../../../src/programs/os/fs/fingerprint.ts';
import { directoryImage, fileImage, withImage } from '../../../../src/programs/os/fs/image.ts';
import { Machine, textIn } from './machine.ts';
import { codeOf, type Shell, shellAfter } from './shell.ts';

const inode = expect.any(Number);
const full = { op: 'write', path: '/f', at: 4095, data: 'x', short: true };

it.each([
  ['write f x 1', { op: 'write', path: '/f', at: 1, data: 'x' }],
  ['truncate f 1', { op: 'truncate', path: '/f', size: 1 }],
  ['open a create', { op: 'create', path: '/a' }],
  ['mkdir a', { op: 'mkdir', path: '/a' }],
  ['mv f d/a', { op: 'rename', path: '/f', newPath: '/d/a' }],
  ['sync; kill; rm f', { op: 'sync', path: '/' }],
  ['fault ENOSPC; mkdir a', { op: 'fail', code: 'ENOSPC', path: '/a' }],
  ['fault ENOSPC; write f xy 4095', full],
  ['fault ENOSPC f once; write f xy 4095', full],
  ['fault ENOSPC f may-exit; write f xy 4095', full],
])('the trace and the payload hash get the record of "%s"', (script, record) => {
  const [traced, hashed] = [shellAfter(''), shellAfter('')];
  const [appended, strict] = [vi.fn(), vi.fn()];
  traced.disk.journal.watcher = { appended } as unknown as DiskWatcher;
  hashed.disk.journal.strict = strict;
  for (const shell of [traced, hashed]) codeOf(() => shell.run(script));
  expect(appended.mock.calls).toEqual([
    ['files', 1, { op: 'start', seed: expect.any(Number) }, false],
    ['files', 2, { ...record, inode }, record.op === 'sync'],
  ]);
  expect(strict).toHaveBeenLastCalledWith({ ...record, inode });
});

it.each([
  ['write f x; fault EIO; fsync f', { op: 'fail', code: 'EIO', path: '/f' }],
  ['write f xy 4095', full],
])('on a disk without a free page, the last record of "%s" is %j', (script, record) => {
  const shell = shellAfter('', { sizeBytes: 4095 });
  const strict = vi.fn();
  shell.disk.journal.strict = strict;
  shell.run(script);
  expect(strict).toHaveBeenLastCalledWith({ ...record, inode });
});

describe('a sync', () => {
  it.each([
    ['tells a blocked caller when it will end', '', 'f', true, { before: false, after: true, endsAtUs: 1 }],
    ['is done only when the disk has completed it', '', 'f', false, { before: false, after: true }],
    ['of a file in memory is done at once', '', 'mem', true, { before: true, after: true }],
    ['by a killed process is never done', 'kill', 'f', true, { before: false, after: false }],
  ])('%s', (_, script, path, blocks, expected) => {
    const shell = shellAfter(`sync; complete; ${script}`, { syncsTakeTime: true });
    const sync = shell.storage.sync(shell.file(path), { blocks });
    const before = sync.isDone;
    shell.run(script === 'kill' ? 'exit; sync; complete' : 'complete');
    expect({ before, after: sync.isDone, endsAtUs: sync.endsAtUs }).toEqual(expected);
  });

  it.each([
    ['is not needed by an unchanged disk, which is durable', '', false, true],
    ['is not started by a write, which stays volatile', 'write f x', false, false],
    ['is started by fsync, and is not durable yet', 'write f x; fsync f', true, false],
    ['makes the write durable when it completes', 'write f x; fsync f; complete', false, true],
  ])('%s', (_, script, ...expected) => {
    const { disk, storage } = shellAfter(script, { syncsTakeTime: true });
    expect([disk.journal.needsSync, storage.isDurable]).toEqual(expected);
  });

  it.each(['lost', null] as const)('is discarded by a crash with the state %s', (state) => {
    const { disk, storage } = shellAfter('write f x; fsync f', { syncsTakeTime: true }).crash(state);
    disk.crash();
    expect(storage).toMatchObject({ crashes: 1, discardedRecords: 3, isDurable: true, isUsed: false });
  });
});

it('a sink receives the writes instead of its file', () => {
  const shell = shellAfter('');
  const sink = vi.fn();
  shell.file('f').sink = sink;
  expect([shell.run('write f x').listing, shell.storage.sinkWrites, sink.mock.calls]).toEqual([
    '',
    1,
    [[Buffer.from('x')]],
  ]);
});

describe('a mapping', () => {
  it.each(['fsync d', 'rm f'])('is not collected by "%s", and outlives its descriptor', (script) => {
    const shell = shellAfter('');
    const open = shell.open('f');
    const collect = vi.fn();
    shell.file('f').mappings.add({ follow() {}, collect });
    shell.run(script);
    expect(collect).not.toHaveBeenCalled();
    open.close();
    shell.run('sync');
    expect(collect).toHaveBeenCalledOnce();
  });

  const bytesOf = (text: string) => new TextEncoder().encode(text);

  it.each<[string, (shell: Shell) => unknown, number[][]]>([
    ['a write', (shell) => shell.run('write f xy 1'), [[1, 3]]],
    [
      'truncations',
      (shell) => shell.run('truncate f 1; truncate f 1; truncate f 5'),
      [
        [1, 3],
        [1, 5],
      ],
    ],
    ['a flipped bit', ({ storage }) => storage.corrupt('tail', () => 0.5), [[1, 2]]],
    ['a lost tail', ({ storage }) => storage.corrupt('truncate', () => 0.5), [[1, 3]]],
    ['nothing after its process', (shell) => shell.run('exit; write f x'), []],
  ])('follows %s', (_, change, ranges) => {
    const shell = shellAfter('write f abc');
    const follow = vi.fn();
    shell.file('f').mappings.add({ follow });
    change(shell);
    expect(follow.mock.calls).toEqual(ranges);
  });

  it.each(['write f x 3', 'truncate f 4', 'fsync f', 'sync', 'exit', 'read'])('is collected before "%s"', (script) => {
    const shell = shellAfter('');
    const open = shell.open('f');
    const file = shell.file('f');
    let memory = 'old';
    file.mappings.add({ follow() {}, collect: () => shell.storage.store(file, 0, bytesOf(memory)) });
    shell.run('sync');
    memory = 'new';
    if (script === 'read') open.read(Buffer.alloc(1));
    else shell.run(script);
    expect(shell.listing).toMatch(/^f=new/);
  });

  it.each([
    [0, [[4096, 8192, true]]],
    [4095, [[4096, 8192, true]]],
    [4101, [[8192, 8198, true]]],
    [4102, []],
  ])('from 4096 of a file of 8198 bytes writes only the page of a store at %i', (offset, expected) => {
    const shell = shellAfter('truncate f 8198');
    const { storage } = shell;
    const writes: unknown[] = [];
    shell.file('f').mappings.add({ follow: (from, to) => writes.push([from, to, storage.isStoring]) });
    expect(storage.isStoring).toBe(false);
    storage.store(shell.file('f'), 4096, new Uint8Array(12_288).fill(1, offset, offset + 1));
    expect([writes, storage.isStoring]).toEqual([expected, false]);
  });

  it.each([
    ['is a gap if a random crash could have kept an unwatched store', '', false, null, ['/f']],
    ['is no gap if every store is watched', '', true, null, []],
    ['is no gap if the crash loses all unsynced data', '', false, 'lost', []],
    ['is no gap if the file has been removed', 'rm f', false, null, []],
  ] as const)('%s', (_, script, isWatched, state, expected) => {
    const shell = shellAfter('');
    shell.disk.health.watchesMappings = isWatched;
    shell.storage.storedFiles.add(shell.file('f'));
    expect([...shell.run(script).crash(state).storage.unwatchedPaths]).toEqual(expected);
  });
});

it.each([
  ['write f x', []],
  ['write f x; exit; mv f a; exit; mv a f', [['/f', Infinity]]],
  ['write f x; exit', [['/f', Infinity]]],
  ['write f x; exit; truncate f 2; truncate f 9', [['/f', 2]]],
])("a read after '%s' sees %j of an earlier process's data", (script, expected) => {
  const shell = shellAfter(script);
  shell.open('f').read(Buffer.alloc(1));
  expect([...shell.storage.inheritedReads.bytesByPath]).toEqual(expected);
});

it.each([
  ['write a x; write b y', 'sleep 1; write b y; write a x', true],
  ['write a x; truncate a 5000', 'write a x_*4999', true],
  ['open a create', 'write b x; truncate b 0; mv b a', true],
  ['write mem/a x', 'write mem/a y', true],
  ['write scratch ab', 'write scratch ac', true],
  ['write scratch ab', 'write scratch bb', false],
  ['write d/a x', 'write d/a y', false],
  ['write a x', 'write a x; chmod 600 a', false],
  ['symlink a l', 'symlink b l', false],
  ['mkdir a', 'mkfifo a', false],
  ['', 'rm f', false],
])('the disks after "%s" and "%s" have the same fingerprint: %s', (one, other, expected) => {
  const of = (script: string) => new Fingerprints({ '/scratch': 1 }).of(shellAfter(script).root, false);
  expect(of(one) === of(other)).toBe(expected);
});

it('a fingerprint can include a tmpfs, and never includes a sink', () => {
  const of = ({ root }: Shell) => new Fingerprints().of(root, true);
  expect(of(shellAfter('write mem/a x'))).not.toBe(of(shellAfter('write mem/a y')));
  const shell = shellAfter('open a create');
  shell.file('a').sink = () => {};
  expect(of(shell)).toBe(of(shellAfter('')));
});

it('a backup has unsynced changes, links and special files, but not the contents of a tmpfs', () => {
  const shell = shellAfter('write d/a x; ln d/a b; symlink b l; mkfifo p; write mem/c y');
  const { disk, storage, files } = shell;
  disk.backUp();
  shell.run('write b z; write f z');
  storage.copiedPaths.add('/real');
  disk.exchange('backup');
  const [a, link, f, fifo] = ['d/a', 'l', 'f', 'p'].map((path) => files.lookUp(storage.root, path));
  expect(link).toBe(a);
  expect([a, f].map((file) => file?.type === 'file' && textIn(file))).toEqual(['x', 'old']);
  expect(fifo!.type).toBe('fifo');
  expect(files.resolve(storage.root, 'mem/c')).toMatchObject({ inode: undefined, directory: { isVolatile: true } });
  expect([storage.copiedPaths.size, storage.corrupt('tail', () => 0)]).toEqual([0, null]);
});

it('an installed file survives a crash, and an installed directory is never shared', () => {
  const shell = shellAfter('');
  const empty = directoryImage();
  shell.storage.install(shell.root, 'a', directoryImage({ b: fileImage(Buffer.alloc(8192, 'x')), c: empty, d: empty }));
  expect(shell.run('crash lost; write a/c/e y').listing).toBe('a/b=x*8192 a/c/e=y');
  expect(shell.file('a/b').dataBytes).toBe(8192);
});

it.each([
  ['/d/b', { 'd/a': '1', 'd/b': '2' }],
  ['d/a/b', { 'd/a/b': '2' }],
  ['d', { d: '2' }],
])('an image that gets a file at %s has %j', (path, expected) => {
  const image = withImage(directoryImage({ d: directoryImage({ a: fileImage('1') }) }), path, fileImage('2'));
  expect(new Machine(1, 'ext4', image).contents).toEqual(expected);
});
