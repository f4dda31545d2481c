/** Compares what crashes leave with an independent enumeration of the legal states. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CrashState } from '../../../../src/core/sim/disk/disk-health.ts';
import type { Durability } from '../../../../src/programs/os/fs/durability.ts';
import { sized } from '../../../size.ts';
import { directoryOf, legalStates, letterOf, type Operation, show } from './legal-states.ts';
import { Machine } from './machine.ts';

const SECTOR = 512;

function stateAfterCrash(
  operations: readonly Operation[],
  durability: Durability,
  seed: number,
  state: CrashState | null = null,
): string {
  const machine = new Machine(seed, durability);
  machine.disk.health.crashState = state;
  const { files, root } = machine;
  const exists = (path: string) => root.get(directoryOf(path)) !== undefined || directoryOf(path) === '.';
  const prepare = (path: string) => exists(path) || files.makeDirectory(root, 'd');
  for (const [index, { verb, path, newPath, at, length }] of operations.entries()) {
    if (verb === 'write') {
      prepare(path);
      files
        .open(root, path, { create: true, write: true })
        .write(Buffer.alloc(length * SECTOR, letterOf(index)), at * SECTOR);
    } else if (!exists(path)) continue;
    else if (verb === 'sync-directory') machine.sync(directoryOf(path));
    else if (files.resolve(root, path).inode === undefined) continue;
    else if (verb === 'truncate') files.open(root, path, { write: true }).truncate(at * SECTOR);
    else if (verb === 'sync') machine.sync(path);
    else if (verb === 'remove') files.unlink(root, path);
    else {
      prepare(newPath);
      files.rename(root, path, root, newPath);
    }
  }
  const lettersIn = (text: string) => {
    const letters = Array.from({ length: Math.ceil(text.length / SECTOR) }, (_, sector) => text[sector * SECTOR]!);
    return text === letters.map((letter) => letter.repeat(SECTOR)).join('') ? letters.join('') : 'a torn sector';
  };
  return show(Object.entries(machine.restart().contents).map(([path, text]) => [path, lettersIn(text)]));
}

const operationOn = (...paths: string[]) =>
  fc.record<Operation>({
    verb: fc.constantFrom(
      'write',
      'write',
      'write',
      'truncate',
      'sync',
      'sync-directory',
      'rename',
      'rename',
      'remove',
    ),
    path: fc.constantFrom(...paths),
    newPath: fc.constantFrom('a', 'b', 'd/a'),
    at: fc.nat(2),
    length: fc.constantFrom(1, 2),
  });

it.each(['posix', 'ext4'] as const)('a crash of %s leaves only legal states', async (durability) => {
  const program = fc.array(operationOn('a', 'a', 'b', 'd/a'), { maxLength: 11, size: 'max' });
  const property = fc.property(program, fc.nat(), (operations, first) => {
    const legal = legalStates(operations, durability === 'ext4');
    const states = Array.from({ length: 20 }, (_, seed) => stateAfterCrash(operations, durability, first + seed));
    expect(states.filter((state) => !legal.has(state))).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: sized(120, 3000) });
});

it.each(['posix', 'ext4'] as const)('each chosen state of %s is legal', async (durability) => {
  const program = fc.array(operationOn('a', 'a', 'b', 'd/a'), { maxLength: 9, size: 'max' });
  const property = fc.property(program, (operations) => {
    const legal = legalStates(operations, durability === 'ext4');
    const isIllegal = (state: CrashState) => !legal.has(stateAfterCrash(operations, durability, 1, state));
    expect((['lost', 'kept', 'latest', 'partial', 1, 2] as const).filter(isIllegal)).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: sized(150, 3000) });
});

it.each([
  ['lost', 'A', 'CC'],
  ['kept', 'E', 'FF'],
  ['latest', 'A', 'FF'],
  ['partial', 'E', 'FC'],
] as const)('the state %s leaves %s and %s of two overwrites', (state, a, b) => {
  const step = (verb: Operation['verb'], path: string) => ({
    verb,
    path,
    newPath: path,
    at: 0,
    length: path === 'a' ? 1 : 2,
  });
  const synced = [step('write', 'a'), step('sync', 'a'), step('write', 'b'), step('sync', 'b')];
  const program = [...synced, step('write', 'a'), step('write', 'b')];
  expect(stateAfterCrash(program, 'ext4', 1, state)).toBe(show(Object.entries({ a, b })));
});

function expectEveryState(operations: readonly Operation[], durability: Durability): void {
  const missing = legalStates(operations, durability === 'ext4');
  for (let seed = 0; seed < 100_000 && missing.size > 0; seed++)
    missing.delete(stateAfterCrash(operations, durability, seed));
  expect([...missing]).toEqual([]);
}

it.each(['posix', 'ext4'] as const)('crashes of %s leave every legal state of a short program', async (durability) => {
  const program = fc.array(operationOn('a', 'a', 'd/a'), { minLength: 3, maxLength: sized(3, 4) });
  const property = fc.property(program, (operations) => expectEveryState(operations, durability));
  await fc.assert(property, { seed: 1, numRuns: sized(20, 400), endOnFailure: true });
});

it.each(['posix', 'ext4'] as const)(
  'an overwrite on %s can survive although an earlier truncation is lost',
  (durability) => {
    const step = (verb: Operation['verb'], at = 0, length = 1) => ({ verb, path: 'a', newPath: 'a', at, length });
    const program = [step('write', 0, 2), step('sync'), step('truncate', 1), step('write')];
    expect(legalStates(program, durability === 'ext4')).toContain(show([['a', 'DA']]));
    expectEveryState(program, durability);
  },
);
