import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { randomStream } from '../../../../src/core/sim/random/random.ts';
import { SystemError } from '../../../../src/programs/os/errno.ts';
import type { Durability } from '../../../../src/programs/os/fs/durability.ts';
import { baseImage, fileImage, withImage } from '../../../../src/programs/os/fs/image.ts';
import { RegularFile } from '../../../../src/programs/os/fs/inodes.ts';
import { Machine, textIn } from './machine.ts';

/** The different file contents that a crash leaves over many seeds. */
function outcomesOf(program: (machine: Machine) => void, durability?: Durability): Record<string, string>[] {
  const outcomes = Array.from({ length: 150 }, (_, seed) => {
    const machine = new Machine(seed, durability);
    program(machine);
    return JSON.stringify(machine.restart().contents);
  });
  return [...new Set(outcomes)].sort().map((text) => JSON.parse(text));
}

it('a sparse file behaves like an array of bytes', async () => {
  const step = fc.record({ at: fc.nat(14_000), length: fc.integer({ min: 1, max: 2500 }), truncates: fc.boolean() });
  const property = fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
    const file = new RegularFile(9, fileImage(''), 0);
    let model = '';
    for (const [index, { at, length, truncates }] of steps.entries()) {
      const data = String.fromCharCode(240 + index).repeat(length);
      if (truncates) file.resize(at);
      else file.write(at, Buffer.from(data, 'latin1'));
      model = model.slice(0, at).padEnd(at, '\0') + (truncates ? '' : data + model.slice(at + length));
      expect(textIn(file)).toBe(model);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

describe('a crash', () => {
  it('keeps what was synced and a prefix of the rest, and a second crash loses nothing more', async () => {
    const step = fc.tuple(fc.constantFrom('append', 'append', 'sync', 'crash'), fc.constantFrom('a', 'b'), fc.nat(900));
    const property = fc.property(fc.nat(), fc.array(step, { maxLength: 25 }), (seed, steps) => {
      const machine = new Machine(seed);
      let synced: Record<string, string> = {};
      for (const [index, [action, path, length]] of steps.entries()) {
        if (action === 'append') machine.append(path, String.fromCharCode(65 + index).repeat(length));
        const written = machine.contents;
        if (action === 'sync' && path in written) {
          machine.sync(path);
          synced[path] = written[path]!;
        }
        if (action !== 'crash') continue;
        const recovered = machine.restart().contents;
        for (const [name, text] of Object.entries(synced)) expect(recovered[name]!.startsWith(text)).toBe(true);
        for (const [name, text] of Object.entries(recovered)) expect(written[name]!.startsWith(text)).toBe(true);
        expect(machine.restart().contents).toEqual(recovered);
        synced = recovered;
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 100 });
  });

  it('may lose or keep a write if only a different file was synced', () => {
    const outcomes = outcomesOf((machine) => {
      machine.append('a', '1');
      machine.append('b', '2');
      machine.sync('b');
    });
    expect(outcomes).toEqual([
      { a: '', b: '2' },
      { a: '1', b: '2' },
    ]);
  });

  it('tears a write at sector boundaries', () => {
    const outcomes = outcomesOf((machine) => {
      machine.append('a', 'x'.repeat(500));
      machine.sync('a');
      machine.append('a', 'y'.repeat(600));
    });
    expect(outcomes.map(({ a }) => a!.length)).toEqual([500, 512, 1024, 1100]);
  });

  it.each([
    { syncs: ['new', '.'], expected: ['new'] },
    { syncs: ['new'], expected: ['new', 'old'] },
    { syncs: ['.'], expected: ['new'] },
  ])('after a rename with syncs of $syncs leaves $expected', ({ syncs, expected }) => {
    const outcomes = outcomesOf((machine) => {
      machine.append('state', 'old');
      machine.sync('state');
      machine.append('new', 'new');
      if (syncs.includes('new')) machine.sync('new');
      machine.files.rename(machine.root, 'new', machine.root, 'state');
      if (syncs.includes('.')) machine.sync('.');
    });
    expect([...new Set(outcomes.map(({ state }) => state))].sort()).toEqual(expected);
  });
});

it.each([
  { durability: 'ext4', closes: true, expected: ['new'] },
  { durability: 'ext4', closes: false, expected: ['', 'new'] },
  { durability: 'posix', closes: true, expected: ['', '\0\0\0', 'new', 'old'] },
] as const)(
  'rewriting a file on $durability (closed: $closes) leaves $expected',
  ({ durability, closes, expected }) => {
    const outcomes = outcomesOf((machine) => {
      machine.append('state', 'old');
      machine.storage.sync(null);
      const file = machine.files.open(machine.root, 'state', { write: true, truncate: true });
      file.write(Buffer.from('new'));
      if (closes) file.close();
      machine.append('other', '');
      machine.sync('.');
    }, durability);
    expect(outcomes.map(({ state }) => state).sort()).toEqual(expected);
  },
);

describe('with POSIX durability, a crash', () => {
  it.each([
    { syncs: ['a/b/file'], expected: [{}, { 'a/b/file': 'x' }] },
    { syncs: ['a/b/file', 'a', '.'], expected: [{}, { 'a/b/file': 'x' }] },
    { syncs: ['a/b/file', 'a/b'], expected: [{ 'a/b/file': 'x' }] },
  ])('after syncs of $syncs leaves $expected', ({ syncs, expected }) => {
    const outcomes = outcomesOf((machine) => {
      machine.files.makeDirectory(machine.root, 'a');
      machine.files.makeDirectory(machine.root, 'a/b');
      machine.append('a/b/file', 'x');
      for (const path of syncs) machine.sync(path);
    }, 'posix');
    expect(outcomes).toEqual(expect.arrayContaining(expected));
    expect(outcomes).toHaveLength(expected.length);
  });

  it('leaves a valid tree after any changes, and loses nothing if everything was synced', async () => {
    const path = fc.constantFrom('a', 'b', 'a/a', 'a/b', 'b/a', 'a/a/b');
    const action = fc.constantFrom('append', 'mkdir', 'rename', 'link', 'unlink', 'rmdir', 'sync');
    const steps = fc.array(fc.tuple(action, path, path), { maxLength: 60, size: 'max' });
    const property = fc.property(fc.nat(), steps, fc.boolean(), (seed, steps, syncsAll) => {
      const machine = new Machine(seed, 'posix');
      const { files } = machine;
      const attempt = (call: () => void) => {
        try {
          call();
        } catch (error) {
          if (!(error instanceof SystemError)) throw error;
        }
      };
      for (const [action, path, other] of steps) {
        attempt(() => {
          if (action === 'append') machine.append(path, 'x');
          else if (action === 'mkdir') files.makeDirectory(machine.root, path);
          else if (action === 'rmdir') files.removeDirectory(machine.root, path);
          else if (action === 'sync') machine.sync(path);
          else files[action](machine.root, path, machine.root, other);
        });
      }
      const written = machine.contents;
      const syncAll = (path: string): void => {
        machine.sync(path);
        const inode = files.lookUp(machine.root, path);
        if (inode.type === 'directory') for (const name of inode.names()) syncAll(`${path}/${name}`);
      };
      if (syncsAll) syncAll('.');
      const recovered = machine.restart().contents;
      if (syncsAll) expect(recovered).toEqual(written);
      expect(machine.restart().contents).toEqual(recovered);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});

it.each([
  { durability: 'posix', expected: ['', '\0\0\0', 'new', 'old'] },
  { durability: 'ext4', expected: ['new', 'old'] },
] as const)('on $durability, a rename over a file without any sync leaves $expected', ({ durability, expected }) => {
  const outcomes = outcomesOf((machine) => {
    machine.append('state', 'old');
    machine.storage.sync(null);
    machine.append('new', 'new');
    machine.files.rename(machine.root, 'new', machine.root, 'state');
  }, durability);
  expect([...new Set(outcomes.map(({ state }) => state))].sort()).toEqual(expected);
});

it('overwritten pages survive in every combination, and the crash reports exactly the lost ones', () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < 200; seed += 1) {
    const machine = new Machine(seed, 'posix', withImage(baseImage(), 'a', fileImage('0'.repeat(3 * 4096))));
    const file = machine.files.open(machine.root, 'a', { write: true });
    for (const page of [0, 1, 2]) file.write(Buffer.from('1'), page * 4096);
    const { a } = machine.restart().contents;
    seen.add([0, 4096, 8192].map((at) => a![at]).join(''));
    expect(machine.undone.map(({ at }) => at)).toEqual([0, 4096, 8192].filter((at) => a![at] === '0'));
  }
  expect(seen.size).toBe(8);
});

it('background writeback makes old changes durable', () => {
  const outcomes = outcomesOf((machine) => {
    machine.append('a', '1');
    machine.nowUs += 35e6;
  }, 'posix');
  expect(outcomes).toEqual([{ a: '1' }]);
});

it('nodes share an image without changing it', () => {
  const image = withImage(baseImage(), '/etc/b', fileImage('2'));
  const machine = new Machine(1, 'posix', image);
  machine.append('etc/b', '3');
  machine.sync('etc/b');
  expect([machine.restart().contents, new Machine(1, 'posix', image).contents]).toEqual([
    { 'etc/b': '23' },
    { 'etc/b': '2' },
  ]);
});

it('symbolic links are followed, up to a limit', () => {
  const machine = new Machine(1);
  const { files, root } = machine;
  files.symlink('../tmp', root, 'home/link');
  files.symlink('loop', root, 'loop');
  machine.append('/home/link/a', '1');
  expect(machine.contents).toEqual({ 'tmp/a': '1' });
  expect(() => files.lookUp(root, 'loop')).toThrow(expect.objectContaining({ code: 'ELOOP' }));
});

it('corruption flips one bit of an existing file, at once and permanently', () => {
  const machine = new Machine(1);
  const corrupt = () => machine.storage.corrupt('tail', randomStream('1', 'fault'));
  expect(corrupt()).toBeNull();
  machine.append('a', '\0\0\0');
  machine.sync('a');
  machine.append('removed', 'x');
  machine.files.unlink(machine.root, 'removed');
  machine.sync('.');
  expect(corrupt()?.file).toBe('/a');
  const bytes = [...Buffer.from(machine.restart().contents.a!, 'latin1')];
  expect(bytes.map((byte) => byte.toString(2)).join('')).toMatch(/^0*10*$/);
});

it('applies the umask to unnamed and special files', () => {
  const { files, root } = new Machine(1);
  expect(files.openUnnamed(root, { write: true }).inode.mode).toBe(0o644);
  expect(files.openUnnamed(root, { write: true, permissions: 0o777 }).inode.mode).toBe(0o755);
  expect(files.makeSpecial(root, 'pipe', 'fifo').mode).toBe(0o755);
});
