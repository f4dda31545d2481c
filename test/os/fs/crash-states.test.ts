/**
 * Compares what crashes leave with an enumeration of the legal states, which shares no code with the file system.
 *
 * - fsync(2): a sync makes a file's data and size durable. Its name is durable only after a sync of the directory.
 * - Linux's admin-guide/ext4: with `data=ordered`, data is written before the metadata that refers to it is committed.
 *   With `auto_da_alloc`, the data of a file is written before a rename by which it replaces another.
 * - docs/machine.md: changes to one directory survive in order, and a sync on ext4 commits them up to the last change
 *   of the synced file.
 *
 * Each write fills the first sector of a page, so no write is torn.
 */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Durability } from '../../../src/os/fs/durability.js';
import { sized } from '../../size.js';
import { Machine } from './machine.js';

const [SECTOR, PAGE] = [512, 4096];
const EMPTY = '\0';

interface Operation {
  readonly verb: 'write' | 'sync' | 'sync-directory' | 'rename' | 'remove';
  readonly name: 'a' | 'b';
  readonly page: number;
}

const otherThan = (name: string) => (name === 'a' ? 'b' : 'a');
const letterOf = (index: number) => String.fromCharCode(65 + index);
const show = (files: readonly (readonly [string, string])[]) => JSON.stringify(files.toSorted());
const product = <T>(choices: readonly (readonly T[])[]): T[][] =>
  choices.reduce<T[][]>((rows, options) => rows.flatMap((row) => options.map((each) => [...row, each])), [[]]);

interface File {
  /** Every content that the file has had, with one letter per page. */
  readonly versions: string[];
  synced: number;
  /** The version of the directory at the file's last change. */
  changedAt: number;
}

function legalStates(operations: readonly Operation[], isExt4: boolean): Set<string> {
  const directories = [{ names: new Map<string, File>(), flushed: new Map<File, number>() }];
  let committed = 0;
  const change = () => {
    const { names, flushed } = directories.at(-1)!;
    directories.push({ names: new Map(names), flushed: new Map(flushed) });
    return directories.at(-1)!;
  };
  for (const [index, { verb, name, page }] of operations.entries()) {
    if (verb === 'write' && !directories.at(-1)!.names.has(name))
      change().names.set(name, { versions: [''], synced: 0, changedAt: 0 });
    const file = directories.at(-1)!.names.get(name);
    if (verb === 'sync-directory') committed = directories.length - 1;
    else if (file === undefined) continue;
    else if (verb === 'sync') {
      file.synced = file.versions.length - 1;
      if (isExt4) committed = Math.max(committed, file.changedAt);
    } else {
      if (verb === 'write') {
        const old = file.versions.at(-1)!;
        file.versions.push(old.slice(0, page).padEnd(page, EMPTY) + letterOf(index) + old.slice(page + 1));
      } else {
        const { names, flushed } = change();
        names.delete(name);
        if (verb === 'rename' && isExt4 && names.has(otherThan(name))) flushed.set(file, file.versions.length - 1);
        if (verb === 'rename') names.set(otherThan(name), file);
      }
      file.changedAt = directories.length - 1;
    }
  }

  /** The file has any of its sizes, and each page has any of its contents. Only POSIX exposes an unwritten append. */
  const contentsOf = (versions: readonly string[]) =>
    versions.flatMap(({ length }) => {
      const pages = Array.from({ length }, (_, page) =>
        versions.flatMap((text) => text[page] ?? (isExt4 ? [] : EMPTY)),
      );
      return product(pages).map((letters) => letters.join(''));
    });
  const states = directories.slice(committed).flatMap(({ names, flushed }) => {
    const choices = [...names].map(([name, file]) => {
      const contents = contentsOf(file.versions.slice(Math.max(file.synced, flushed.get(file) ?? 0)));
      return [...new Set(contents)].map((text) => [name, text] as const);
    });
    return product(choices).map(show);
  });
  return new Set(states);
}

function stateAfterCrash(operations: readonly Operation[], durability: Durability, seed: number): string {
  const machine = new Machine(seed, durability);
  const { files, root } = machine;
  for (const [index, { verb, name, page }] of operations.entries()) {
    if (verb === 'write')
      files.open(root, name, { create: true, write: true }).write(Buffer.alloc(SECTOR, letterOf(index)), page * PAGE);
    else if (verb === 'sync-directory') machine.sync('.');
    else if (root.get(name) === undefined) continue;
    else if (verb === 'sync') machine.sync(name);
    else if (verb === 'remove') files.unlink(root, name);
    else files.rename(root, name, root, otherThan(name));
  }
  const lettersIn = (text: string) => {
    const letters = Array.from({ length: Math.ceil(text.length / PAGE) }, (_, page) => text[page * PAGE]!);
    const whole = letters.map((letter) => letter.repeat(SECTOR)).join(EMPTY.repeat(PAGE - SECTOR));
    return text === whole ? letters.join('') : 'torn';
  };
  return show(Object.entries(machine.restart().contents).map(([name, text]) => [name, lettersIn(text)]));
}

const operation = fc.record<Operation>({
  verb: fc.constantFrom('write', 'write', 'write', 'sync', 'sync-directory', 'rename', 'rename', 'remove'),
  name: fc.constantFrom('a', 'b'),
  page: fc.nat(2),
});

it.each(['posix', 'ext4'] as const)('a crash of %s leaves only legal states', (durability) => {
  const property = fc.property(fc.array(operation, { maxLength: 12, size: 'max' }), fc.nat(), (operations, first) => {
    const legal = legalStates(operations, durability === 'ext4');
    const states = Array.from({ length: 20 }, (_, seed) => stateAfterCrash(operations, durability, first + seed));
    expect(states.filter((state) => !legal.has(state))).toEqual([]);
  });
  fc.assert(property, { seed: 1, numRuns: sized(120, 3000) });
});

it.each(['posix', 'ext4'] as const)('crashes of %s leave every legal state of a short program', (durability) => {
  const property = fc.property(fc.array(operation, { minLength: 3, maxLength: 4 }), (operations) => {
    const missing = legalStates(operations, durability === 'ext4');
    for (let seed = 0; seed < 20_000 && missing.size > 0; seed++)
      missing.delete(stateAfterCrash(operations, durability, seed));
    expect([...missing]).toEqual([]);
  });
  fc.assert(property, { seed: 1, numRuns: sized(40, 400), endOnFailure: true });
});
