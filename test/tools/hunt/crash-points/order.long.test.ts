import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { matchesPath } from '../../../../src/core/sim/disk/path-pattern.ts';
import type { Shard } from '../../../../src/operations/jobs/seeds/seeds.ts';
import { textOf } from '../../../../src/programs/os/data.ts';
import { FileNames, randomNamesIn } from '../../../../src/tools/hunt/crash-points/file-names.ts';
import { CrashPlan } from '../../../../src/tools/hunt/crash-points/plan.ts';
import type { CrashPoint } from '../../../../src/tools/hunt/crash-points/points.ts';
import { sized } from '../../../size.ts';

function attemptsAt(calls: readonly CrashPoint['call'][], shard: Shard | null = null) {
  const points = calls.map((call, nth) => {
    const timing = { after: { nth }, before: { nth }, timeUs: nth, answeredUs: nth, restartedUs: null };
    return {
      node: 'n1',
      index: nth,
      call,
      file: '/log',
      neighbours: [null, null],
      error: 'EIO',
      unsynced: 2,
      canTear: true,
      isEarly: false,
      isStore: false,
      isServing: true,
      ...timing,
    } as const;
  });
  const plan = new CrashPlan({ document: {}, points }, null, {
    isExhaustive: false,
    verbs: ['kill', 'crash', 'disk'],
    shard,
    roleOf: () => null,
  });
  return Array.from({ length: plan.size }, () => plan.take()!);
}

it('finishes a rare operation before it tries a second append', () => {
  const times = attemptsAt([...Array(1000).fill('write'), 'rename']).map(({ point }) => point.timeUs);
  expect(new Set(times.slice(0, times.lastIndexOf(1000) + 1))).toEqual(new Set([0, 1000]));
});

it('gives each attempt to exactly one shard', async () => {
  const sorted = (attempts: readonly object[]) => attempts.map((each) => JSON.stringify(each)).sort();
  const calls = fc.array(fc.constantFrom('write', 'sync', 'rename'));
  const property = fc.property(calls, fc.integer({ min: 1, max: 5 }), (each, of) => {
    const shards = Array.from({ length: of }, (_, index) => attemptsAt(each, { index: index + 1, of }));
    expect(sorted(shards.flat())).toEqual(sorted(attemptsAt(each)));
  });
  await fc.assert(property, { seed: 1, numRuns: sized(10, 30) });
});

it('gives every path a pattern that matches it', async () => {
  const name = fc.string({ minLength: 1, unit: 'grapheme' }).filter((each) => !/\/|^\.+$/.test(each));
  const names = new FileNames();
  const property = fc.property(fc.array(name, { minLength: 1, maxLength: 3 }), (parts) => {
    const path = textOf(Buffer.from(`/${parts.join('/')}`));
    expect(matchesPath(names.patternOf(path), path)).toBe(true);
  });
  await fc.assert(property, { seed: 1 });
});

it('treats numbered files as one, and limits the number of other names', () => {
  const names = new FileNames();
  expect(['/d/000012.wal', '/d/00af3c9e11.wal'].map((path) => names.patternOf(path))).toEqual(['/d/*.wal', '/d/*.wal']);
  const patterns = Array.from({ length: 100 }, (_, length) => names.patternOf(`/keys/k${'x'.repeat(length)}`));
  expect(patterns.at(-1)).toBe('/keys/*');
});

it('ignores the parts of names that depend on the seed, also in names that it has not seen', () => {
  const fixed = ['/d/tmp_index.db', '/d/wal.1'];
  const names = new FileNames(randomNamesIn([...fixed, '/d/tmpqxzrwk.db'], [...fixed, '/d/tmpmnvu_p.db', '/d/wal.2']));
  const patterns = [...fixed, '/d/tmpzzyyxx.db'].map((path) => names.patternOf(path));
  expect(patterns).toEqual(['/d/tmp_index.db', '/d/wal.*', '/d/tmp*.db']);
});
