// The expected results are those of the same system calls on Linux.
import { describe, expect, it } from 'vitest';
import type { Directory } from '../../../../src/programs/os/fs/inodes.ts';
import { FILE_LIMITS } from '../../../../src/programs/os/fs/limits.ts';
import type { OpenFile } from '../../../../src/programs/os/fs/open-file.ts';
import { codeOf, Shell, shellAfter } from './shell.ts';

const CALLS = {
  ok: [
    'open /',
    'open ../d/.././f',
    'open d/ directory',
    'open f exclusive',
    'open a create exclusive',
    'symlink /f d/l; open d/l',
    'symlink d l; open l/a create noFollow',
    'symlink a l; ln l m; readlink m; rm l',
    'chmod 400 f; open f read',
    'chmod 200 f; open f write',
    'chmod 040 f; su 1 1000; open f read',
    'chmod 004 f; su 1 1; open f read',
    'chmod 000 f; su 0 0; open f write',
    'mv f a -n',
    'mv d e/',
    'mkdir e; mv d e',
    'ln f a; mv f a; open f',
    'symlink f l; mv l m; readlink m',
    'symlink d l; mv f l',
    'mkdir mem/d; write mem/a x; mv mem/a mem/d/a',
  ],
  ENOENT: ['open ', 'open a', 'open a/b create', 'symlink  l', 'rmdir d; open d', 'rm f; rm f', 'mv a b'],
  ENOTDIR: ['open f/', 'open f/a', 'open f directory', 'rmdir f', 'symlink d l; rmdir l', 'mv d f', 'mv f a/'],
  EISDIR: ['open a/ create', 'open d write', 'open d create', 'rm d', 'mv f d'],
  EEXIST: [
    'open f create exclusive',
    'mkdir d',
    'ln f d',
    'write a x; mv a f -n',
    ...['open l create exclusive', 'mkdir l', 'mkfifo l', 'symlink f l', 'ln f l'].map(
      (call) => `symlink missing l; ${call}`,
    ),
  ],
  EACCES: ['chmod 277 f; open f read', 'chmod 477 f; open f write', 'chmod 600 d; open d/a', 'chmod 500 d; mkdir d/a'],
  ELOOP: ['symlink f l; open l noFollow'],
  EINVAL: ['readlink f', 'symlink d l; readlink l/', 'rmdir d/.', 'mkdir d/e; mv d d/e/f'],
  ENOTEMPTY: ['mkdir d/e; rmdir d', 'mkdir d/e; mkdir e; mv e d'],
  EXDEV: ['ln f mem/a', 'mv f mem/a'],
  EPERM: ['ln d e'],
  EBUSY: ['rmdir mem', 'mv d/. e', 'mv f d/..'],
};

describe.each(Object.entries(CALLS))('the result is %s', (code, scripts) => {
  it.each(scripts)('after %s', (script) => {
    const calls = script.split('; ');
    const shell = shellAfter(calls.slice(0, -1).join('; '));
    expect(codeOf(() => shell.run(calls.at(-1)!))).toBe(code);
  });
});

const chainOfLinks = (length: number) => Array.from({ length }, (_, n) => `symlink ${n || 'f'} ${n + 1}`).join('; ');

it.each<[string, number, string, (size: number) => string]>([
  ['a name', 255, 'ENAMETOOLONG', (size) => `mkdir ${'a'.repeat(size)}`],
  ['a path', 4095, 'ENAMETOOLONG', (size) => `open ${'/'.repeat(size)}`],
  ['a chain of links', 40, 'ELOOP', (size) => `${chainOfLinks(size)}; open ${size}`],
  ['a file', FILE_LIMITS.size, 'EFBIG', (size) => `write f x ${size - 1}`],
])('the length of %s is at most %i', (_, limit, code, script) => {
  expect([limit, limit + 1].map((size) => codeOf(() => shellAfter(script(size))))).toEqual(['ok', code]);
});

it('inodes have the usual attributes', () => {
  const shell = shellAfter('write a x; ln a d/b; mkdir d/e; mkdir d/g; symlink d/e l; mkfifo p');
  const { files, root } = shell;
  const inodes = ['a', 'd/e', 'l', 'p', 'd'].map((path) => files.lookUp(root, path, false));
  expect(inodes).toMatchObject([
    { type: 'file', mode: 0o644, links: 2, uid: 1000, gid: 1000, path: '/d/b' },
    { type: 'directory', mode: 0o755, links: 2 },
    { type: 'symlink', mode: 0o777, size: 3 },
    { type: 'fifo' },
    { links: 4 },
  ]);
  expect(shell.file('l')).toBe(inodes[1]);
  expect(files.resolve(root, 'l').inode).toBe(inodes[1]);
  shell.run('rmdir d/e');
  expect(inodes[1]!.links).toBe(0);
  expect(codeOf(() => files.makeDirectory(inodes[1] as Directory, 'a'))).toBe('ENOENT');
});

it('only a file that was opened without a name and without O_EXCL can get its first name', () => {
  const shell = new Shell();
  const { files, root } = shell;
  const [usual, exclusive] = [false, true].map((exclusive) => files.openUnnamed(root, { exclusive }).inode);
  files.linkInode(usual!, root, 'a');
  const others = [usual!, exclusive!, shell.open('b').inode];
  expect(others.map(({ number }) => number)).toEqual([5, 6, 8]);
  shell.run('rm a; rm b');
  for (const inode of others) expect(codeOf(() => files.linkInode(inode, root, 'c'))).toBe('ENOENT');
  shell.run('chmod 500 /');
  expect(codeOf(() => files.openUnnamed(root, {}))).toBe('EACCES');
});

it.each([
  ['write f x', [0, 1, 1, 0]],
  ['truncate f 1', [0, 1, 1, 0]],
  ['open f write truncate', [0, 1, 1, 0]],
  ['chmod 600 f', [0, 0, 1, 0]],
  ['ln f a', [0, 0, 1, 1]],
])("%s changes the file's atime, mtime and ctime, and the directory's mtime: %j", (script, expected) => {
  const shell = shellAfter(`sleep 1; ${script}`);
  const { atimeUs, mtimeUs, ctimeUs } = shell.file('f');
  expect([atimeUs, mtimeUs, ctimeUs, shell.root.mtimeUs].map((timeUs) => timeUs / 1e6)).toEqual(expected);
});

it('a read updates the atime after a change, and otherwise once a day', () => {
  const shell = new Shell();
  const times = [1, 86_399, 1].map((seconds) => {
    shell.run(`sleep ${seconds}`).open('f').read(Buffer.alloc(1));
    return shell.file('f').atimeUs / 1e6;
  });
  expect(times).toEqual([1, 1, 86_401]);
});

describe('an open file', () => {
  const bytes = () => Buffer.from('xyz');

  it.each<[string, (file: OpenFile) => number, number, number, string]>([
    ['read', (file) => file.read(bytes()), 2, 3, 'old'],
    ['pread', (file) => file.read(bytes(), 0), 3, 1, 'old'],
    ['pread beyond the end', (file) => file.read(bytes(), 9), 0, 1, 'old'],
    ['write', (file) => file.write(bytes()), 3, 4, 'oxyz'],
    ['pwrite', (file) => file.write(bytes(), 0), 3, 1, 'xyz'],
    ['an empty write', (file) => file.write(Buffer.alloc(0), 9), 0, 1, 'old'],
    ['a relative seek', (file) => file.seek(-1, 1), 0, 0, 'old'],
    ['a seek from the end', (file) => file.seek(2, 2), 5, 5, 'old'],
  ])('at position 1 has the right result, position and contents after %s', (_, call, ...expected) => {
    const shell = new Shell();
    const file = shell.open('f');
    file.seek(1, 0);
    expect([call(file), file.position, shell.contents.f]).toEqual(expected);
  });

  it.each<[string, string, string, (file: OpenFile) => unknown]>([
    ['f', 'write', 'EBADF', (file) => file.read(bytes())],
    ['f', 'read', 'EBADF', (file) => file.write(bytes())],
    ['d', 'read', 'EISDIR', (file) => file.read(bytes())],
    ['p', 'write', 'EINVAL', (file) => file.truncate(0)],
    ['f', 'read', 'EINVAL', (file) => file.read(bytes(), -1)],
    ['f', 'write', 'EINVAL', (file) => file.write(bytes(), -1)],
    ['f', 'read', 'EINVAL', (file) => file.seek(-4, 2)],
    ['f', 'read', 'EINVAL', (file) => file.truncate(0)],
    ['f', 'write', 'EINVAL', (file) => file.truncate(-1)],
    ['f', 'write', 'ok', (file) => file.truncate(0)],
    ['f', 'write', 'ok', (file) => file.truncate(FILE_LIMITS.size)],
    ['f', 'write', 'EFBIG', (file) => file.truncate(FILE_LIMITS.size + 1)],
    ['d', 'read', 'ok', (file) => file.sync()],
    ['p', 'truncate', 'ok', (file) => file.close()],
  ])('%s with the flag %s returns %s (%#)', (path, flag, code, call) => {
    const file = shellAfter('mkfifo p').open(path, { [flag]: true });
    expect(codeOf(() => call(file))).toBe(code);
  });

  it('appends with O_APPEND, whatever the offset', () => {
    const shell = new Shell();
    shell.open('f', { write: true, append: true }).write(bytes(), 0);
    expect(shell.listing).toBe('f=oldxyz');
  });

  it('keeps its earlier pages when a sparse tail is truncated', () => {
    expect(shellAfter('write f x 4096; write f y 90000; truncate f 8192').listing).toBe('f=old_*4093x_*4095');
    expect(shellAfter('write f x 4096; truncate f 8200; truncate f 8193').listing).toBe('f=old_*4093x_*4096');
  });

  it('reads zeros from a hole', () => {
    const into = bytes();
    shellAfter('truncate f 9000').open('f').read(into, 4095);
    expect([...into]).toEqual([0, 0, 0]);
  });
});
