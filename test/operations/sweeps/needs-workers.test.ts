import { expect, it } from 'vitest';
import { needsWorkers } from '../../../src/operations/sweeps/needs-workers.ts';

/** The first seeds of Raft take far longer than the later ones, because their code is not yet optimised. */
const raftSeeds = (seeds: number) => ({ seeds, events: seeds * 26_000, elapsedMs: 1_000 + seeds * 25 });
const longSeed = { seeds: 1, events: 5_000_000, elapsedMs: 5_000 };

it.each([1, 3, 8])('keeps a small sweep in the calling thread on a machine that is %i times slower', (factor) => {
  for (let seeds = 1; seeds < 50; seeds += 1) {
    const done = raftSeeds(seeds);
    expect(needsWorkers({ ...done, elapsedMs: factor * done.elapsedMs }, 50 - seeds, 2)).toBe(false);
  }
});

it('moves a few long seeds to workers after the first', () => {
  expect(needsWorkers(longSeed, 2, 2)).toBe(true);
});

it('moves seeds with few events and slow checks to workers', () => {
  expect(needsWorkers({ seeds: 7, events: 7_000, elapsedMs: 21_000 }, 43, 2)).toBe(true);
});

it('starts no worker if nothing can run in parallel', () => {
  expect(needsWorkers(longSeed, 50, 1)).toBe(false);
  expect(needsWorkers(longSeed, 1, 8)).toBe(false);
});
