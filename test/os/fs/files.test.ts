import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SystemError } from '../../../src/os/errno.js';
import type { Durability } from '../../../src/os/fs/durability.js';
import { FileSystem, ROOT } from '../../../src/os/fs/file-system.js';
import { type FileRecord, Storage } from '../../../src/os/fs/storage.js';
import { RegularFile } from '../../../src/os/fs/tree.js';
import { NodeDisk } from '../../../src/sim/disk/node-disk.js';
import { randomStream } from '../../../src/sim/random/random.js';

/** A node whose disk persists every record at once, so that only the file system decides what a crash loses. */
class Machine {
  private readonly log = new NodeDisk(true).log<FileRecord>('files');
  private readonly random;
  installed: Record<string, string> = {};
  storage!: Storage;
  files!: FileSystem;

  private readonly durability;

  constructor(seed: number, durability: Durability = 'ext4') {
    this.durability = durability;
    this.random = randomStream(String(seed), 'test');
    this.restart();
  }

  restart(): this {
    this.storage = new Storage(this.log, this.random, { durability: this.durability, installed: this.installed });
    this.files = new FileSystem(this.storage);
    return this;
  }

  append(path: string, text: string): void {
    const fd = this.files.open(ROOT, path, { create: true, write: true, append: true });
    this.files.write(fd, Buffer.from(text), null);
    this.files.close(fd);
  }

  sync(path: string): void {
    this.storage.sync({ op: 'sync', path, inode: this.files.lookUp(ROOT, path).inode });
  }

  get contents(): Record<string, string> {
    return Object.fromEntries(this.storage.tree.paths().map(([path, file]) => [path.slice(1), textIn(file)]));
  }
}

function textIn(file: RegularFile): string {
  const bytes = Buffer.alloc(file.size);
  file.read(0, bytes);
  return bytes.toString('latin1');
}

/** The different file contents that a crash leaves over many seeds. */
function outcomesOf(program: (machine: Machine) => void, durability?: Durability): Record<string, string>[] {
  const outcomes = Array.from({ length: 150 }, (_, seed) => {
    const machine = new Machine(seed, durability);
    program(machine);
    return JSON.stringify(machine.restart().contents);
  });
  return [...new Set(outcomes)].sort().map((text) => JSON.parse(text));
}

it('a sparse file behaves like an array of bytes', () => {
  const step = fc.record({ at: fc.nat(4000), length: fc.integer({ min: 1, max: 2500 }), truncates: fc.boolean() });
  const property = fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
    const file = new RegularFile(9);
    let model = '';
    for (const [index, { at, length, truncates }] of steps.entries()) {
      const data = String.fromCharCode(240 + index).repeat(length);
      if (truncates) file.resize(at);
      else file.write(at, data);
      model = model.slice(0, at).padEnd(at, '\0') + (truncates ? '' : data + model.slice(at + length));
      expect(textIn(file)).toBe(model);
    }
  });
  fc.assert(property, { seed: 1, numRuns: 60 });
});

describe('a crash', () => {
  it('keeps what was synced and a prefix of the rest, and a second crash loses nothing more', () => {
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
    fc.assert(property, { seed: 1, numRuns: 100 });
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
    { syncs: ['.'], expected: ['', 'new'] },
  ])('after a rename with syncs of $syncs leaves $expected', ({ syncs, expected }) => {
    const outcomes = outcomesOf((machine) => {
      machine.append('state', 'old');
      machine.sync('state');
      machine.append('new', 'new');
      if (syncs.includes('new')) machine.sync('new');
      machine.files.rename(ROOT, 'new', ROOT, 'state');
      if (syncs.includes('.')) machine.sync('.');
    });
    expect([...new Set(outcomes.map(({ state }) => state))].sort()).toEqual(expected);
  });
});

describe('with POSIX durability, a crash', () => {
  it.each([
    { syncs: ['a/b/file'], expected: [{}, { 'a/b/file': 'x' }] },
    { syncs: ['a/b/file', 'a', '.'], expected: [{}, { 'a/b/file': 'x' }] },
    { syncs: ['a/b/file', 'a/b'], expected: [{ 'a/b/file': 'x' }] },
  ])('after syncs of $syncs leaves $expected', ({ syncs, expected }) => {
    const outcomes = outcomesOf((machine) => {
      machine.files.makeDirectory(ROOT, 'a');
      machine.files.makeDirectory(ROOT, 'a/b');
      machine.append('a/b/file', 'x');
      for (const path of syncs) machine.sync(path);
    }, 'posix');
    expect(outcomes).toEqual(expect.arrayContaining(expected));
    expect(outcomes).toHaveLength(expected.length);
  });

  it('leaves a valid tree after any changes, and loses nothing if everything was synced', () => {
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
          else if (action === 'mkdir') files.makeDirectory(ROOT, path);
          else if (action === 'rmdir') files.removeDirectory(ROOT, path);
          else if (action === 'sync') machine.sync(path);
          else files[action](ROOT, path, ROOT, other);
        });
      }
      const written = machine.contents;
      const syncAll = (path: string): void => {
        machine.sync(path);
        const inode = files.lookUp(ROOT, path);
        if (!(inode instanceof RegularFile)) for (const name of inode.entries.keys()) syncAll(`${path}/${name}`);
      };
      if (syncsAll) syncAll('.');
      const recovered = machine.restart().contents;
      if (syncsAll) expect(recovered).toEqual(written);
      expect(machine.restart().contents).toEqual(recovered);
    });
    fc.assert(property, { seed: 1, numRuns: 300 });
  });
});

it('installed files exist from the start, and keep synced changes', () => {
  const machine = new Machine(1);
  machine.installed = { '/etc/app/a': '1', '/etc/b': '2' };
  machine.restart().append('etc/b', '3');
  machine.sync('etc/b');
  expect(machine.restart().contents).toEqual({ 'etc/app/a': '1', 'etc/b': '23' });
});

it('corruption flips one bit of an existing file, permanently', () => {
  const machine = new Machine(1);
  expect(machine.storage.corrupt(1)).toBe(false);
  machine.append('a', '\0\0\0');
  machine.sync('a');
  machine.append('removed', 'x');
  machine.files.unlink(ROOT, 'removed');
  machine.sync('.');
  expect(machine.restart().storage.corrupt(100)).toBe(true);
  const bytes = [...Buffer.from(machine.restart().contents.a!, 'latin1')];
  expect(bytes.map((byte) => byte.toString(2)).join('')).toMatch(/^0*10*$/);
});
