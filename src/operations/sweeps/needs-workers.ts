/** The seeds that a sweep has run in the calling thread. */
export interface WorkDone {
  readonly seeds: number;
  readonly events: number;
  readonly elapsedMs: number;
}

/**
 * Starting a worker and compiling its code takes as long as simulating this many events in a warm thread. A slow or
 * busy machine lengthens both alike. `npm run bench -- jobs` shows the sweeps on either side of this limit.
 */
const WARM_UP_EVENTS = 1_000_000;

/** Even a slow and busy machine warms up a thread in this time. It matters if checks take far longer than the events. */
const LONGEST_WARM_UP_MS = 15_000;

/** Whether the remaining seeds of a sweep would finish sooner on workers than in the calling thread. */
export function needsWorkers(done: WorkDone, seedsLeft: number, jobs: number): boolean {
  const seedsOfBusiestWorker = Math.ceil(seedsLeft / jobs);
  const savedSeeds = seedsLeft - seedsOfBusiestWorker;
  const savedEvents = (savedSeeds * done.events) / done.seeds;
  // The calling thread has had to warm up too, and that time says nothing about the remaining seeds.
  const savedMs = (savedSeeds * (done.elapsedMs - LONGEST_WARM_UP_MS)) / done.seeds;
  return savedEvents > WARM_UP_EVENTS || savedMs > LONGEST_WARM_UP_MS;
}
