import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { matchesPath } from '../../../../src/core/sim/disk/path-pattern.ts';
import { randomStream } from '../../../../src/core/sim/random/random.ts';
import type { RegularFile } from '../../../../src/programs/os/fs/inodes.ts';
import { sized } from '../../../size.ts';
import { Machine, textIn } from './machine.ts';

const PAGE = 4096;

it.each(['posix', 'ext4'] as const)(
  'after failed syncs on %s, a crash loses the pages that were not written again',
  async (durability) => {
    const step = fc.oneof(
      fc.record({ at: fc.nat(3 * PAGE), length: fc.integer({ min: 1, max: 2 * PAGE }) }),
      fc.record({ size: fc.nat(3 * PAGE) }),
      fc.record({ fails: fc.boolean() }),
    );
    const property = fc.property(fc.array(step, { maxLength: 12, size: 'max' }), fc.nat(), (steps, seed) => {
      const machine = new Machine(seed, durability);
      const { errors } = machine.disk.health;
      const file = machine.files.open(machine.root, 'a', { create: true, write: true });
      machine.sync('.');
      const [cache, disk, dirty] = [Buffer.alloc(5 * PAGE), Buffer.alloc(5 * PAGE), new Set<number>()];
      let size = 0;
      for (const [index, each] of [...steps, { fails: false }].entries()) {
        if ('at' in each) {
          const end = each.at + each.length;
          file.write(Buffer.alloc(each.length, 65 + index), each.at);
          cache.fill(65 + index, each.at, end);
          size = Math.max(size, end);
          for (let page = Math.floor(each.at / PAGE); page * PAGE < end; page += 1) dirty.add(page);
        } else if ('size' in each) {
          file.truncate(each.size);
          if (each.size < size && each.size % PAGE > 0) dirty.add(Math.floor(each.size / PAGE));
          for (const bytes of [cache, disk]) bytes.fill(0, each.size);
          size = each.size;
        } else {
          errors.splice(0, 1, ...(each.fails ? [{ id: 0, code: 'EIO', path: null } as const] : []));
          if (file.sync().error === null)
            for (const page of dirty) cache.copy(disk, page * PAGE, page * PAGE, (page + 1) * PAGE);
          dirty.clear();
        }
      }
      expect(textIn(file.inode as RegularFile) === cache.toString('latin1', 0, size)).toBe(true);
      expect(machine.restart().contents.a === disk.toString('latin1', 0, size)).toBe(true);
    });
    await fc.assert(property, { seed: 1, numRuns: sized(200, 20_000) });
  },
);

it('a crash names the write whose sync failed, although a later sync succeeded', () => {
  const machine = new Machine(1);
  machine.append('a', 'data');
  machine.disk.health.errors.push({ id: 0, code: 'EIO', path: 'a' });
  const sync = () => machine.storage.sync(machine.root.get('a')!).error;
  expect([sync(), sync()]).toEqual(['EIO', null]);
  expect(machine.restart().contents).toEqual({ a: '\0\0\0\0' });
  expect(machine.undone).toMatchObject([{ op: 'write', path: '/a', hasFailed: true }]);
});

it('a full disk takes writes to reserved space, but not to a hole', () => {
  const machine = new Machine(1);
  const file = machine.files.open(machine.root, 'a', { create: true, write: true });
  file.reserve(0, 2 * PAGE);
  file.truncate(4 * PAGE);
  machine.disk.health.errors.push({ id: 0, code: 'ENOSPC', path: null });
  expect(file.write(new Uint8Array(3 * PAGE))).toBe(2 * PAGE);
  expect(() => file.reserve(0, 3 * PAGE)).toThrow(expect.objectContaining({ code: 'ENOSPC' }));
});

it('corruption truncates a file that matches the pattern, and no crash restores it', () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const machine = new Machine(seed, 'posix');
    for (const name of ['1.wal', 'other']) machine.append(name, '0123456789');
    machine.storage.sync(null);
    const corrupt = (path: string) => machine.storage.corrupt('truncate', randomStream(String(seed), 'fault'), path);
    expect(corrupt('*.log')).toBeNull();
    const { index } = corrupt('*.wal')!;
    expect(index).toBeLessThan(10);
    expect(machine.restart().contents).toEqual({ '1.wal': '0123456789'.slice(0, index!), other: '0123456789' });
  }
});

it.each([
  ['*.wal', '/home/data/1.wal', true],
  ['*.wal', '/home/data/1.wal.tmp', false],
  ['data', '/home/data/1.wal', true],
  ['./data/', '/home/data/1.wal', true],
  ['ata', '/home/data/1.wal', false],
  ['/data', '/home/data/1.wal', false],
  ['/home/*.wal', '/home/data/1.wal', false],
  ['/home/**/*.wal', '/home/1.wal', true],
  ['a.b', '/axb', false],
  ['é*', '/\xc3\xa9', true],
  [`${'*a'.repeat(50)}b`, `/${'a'.repeat(200)}`, false],
])('the pattern %s matches %s: %s', (pattern, path, expected) => {
  expect(matchesPath(pattern, path)).toBe(expected);
});

it('a pattern matches the same names as a regular expression', async () => {
  const text = (...letters: string[]) => fc.string({ unit: fc.constantFrom(...letters), minLength: 1, maxLength: 6 });
  const property = fc.property(text('a', 'b', '*'), text('a', 'b'), (pattern, name) => {
    expect(matchesPath(pattern, `/${name}`)).toBe(new RegExp(`^${pattern.replaceAll('*', '.*')}$`).test(name));
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
