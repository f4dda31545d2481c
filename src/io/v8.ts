import { getHeapStatistics, setFlagsFromString } from 'node:v8';

/** The fraction of the heap that a job may fill. The rest of the heap is needed to report the job's result. */
const FULL = 0.7;

/** A heap of this size indicates a long run. Nearly all data of such a run stays live until the run is checked. */
const LARGE = 96 * 2 ** 20;

/**
 * Makes V8 collect garbage whenever the heap has grown by about a third, instead of waiting until it has grown
 * severalfold. For small heaps, these flags would cost time and save no memory.
 */
const FRUGAL = ['--optimize-for-size', '--heap-growing-percent=30', '--semi-space-growth-factor=1'];

/**
 * By default, V8 spends half of a short sweep on compiling code, much of which it discards when a later seed takes another
 * path. With these flags, its slower compiler optimises only hot code, and only after it has seen the types of several runs.
 * The faster one keeps its threshold, because sweeps of short seeds depend on it. The flags also allow more polymorphism,
 * because protocols have more than four kinds of messages and listeners.
 */
export const LESS_COMPILATION = [
  '--invocation-count-for-turbofan=50000',
  '--no-lazy-feedback-allocation',
  '--max-valid-polymorphic-map-count=10',
  '--no-maglev-loop-peeling',
  '--no-turbo-loop-peeling',
];

/**
 * The objects of a run all die when it ends. V8 would take them for long-lived, and allocate those of later runs in the old
 * generation. So little survives that collecting it in parallel only adds work.
 */
const SHORT_LIVED_RUNS = ['--no-allocation-site-pretenuring', '--no-parallel-scavenge'];

const BASELINE_WEB_ASSEMBLY = ['--no-wasm-dynamic-tiering', '--no-wasm-tier-up'];

/** False if splitbrain is used as a library, because a library must not change its host's V8 flags. */
let mayChangeFlags = false;

/** Allows V8 flags to be changed in this process. */
export function allowEngineFlags(): void {
  mayChangeFlags = true;
}

/**
 * Tunes V8 for a job that runs many seeds, and returns that job. It must be loaded already, because V8 rejects cached
 * bytecode once a flag has changed. These flags would slow the model checker and the check of a history, whose data stays.
 */
export function tunedForSeeds<Job>(job: Job): Job {
  if (mayChangeFlags) for (const flag of [...LESS_COMPILATION, ...SHORT_LIVED_RUNS]) setFlagsFromString(flag);
  return job;
}

/**
 * Call this function before compiling a Go server. V8 runs such a large module faster if it optimises the module earlier
 * than it does by default.
 */
export function tuneWebAssembly(): void {
  if (mayChangeFlags) setFlagsFromString('--wasm-tiering-budget=1000000');
}

/**
 * Call this function before compiling PostgreSQL. Simulated statements are small, so optimising the module takes more
 * time than it saves.
 */
export function skipWebAssemblyOptimisation(): void {
  if (mayChangeFlags) for (const flag of BASELINE_WEB_ASSEMBLY) setFlagsFromString(flag);
}

/**
 * Call this function before running a large program. The program's modules are evaluated again at every start, and live
 * long enough to reach the old generation. By default, V8 lets that generation grow fourfold before collecting it.
 */
export function limitHeapGrowth(): void {
  if (mayChangeFlags) setFlagsFromString('--heap-growing-percent=50');
}

/** Whether the heap has room for more work, and the process uses at most `maxBytes`. */
export function hasRoom(maxBytes: number): boolean {
  const { used_heap_size: used } = getHeapStatistics();
  if (mayChangeFlags && used > LARGE) for (const flag of FRUGAL) setFlagsFromString(flag);
  return used <= heapLimit() * FULL && (!Number.isFinite(maxBytes) || process.memoryUsage.rss() <= maxBytes);
}

let limit: number | null = null;

/**
 * The bytes available for long-lived objects. V8's own figure includes the young generation, which is most of a small
 * heap, so `--max-old-space-size` takes precedence.
 */
export function heapLimit(): number {
  if (limit === null) {
    const flags = [process.env.NODE_OPTIONS ?? '', ...process.execArgv].join(' ');
    const megabytes = Number([...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1)?.[1]);
    limit = Math.min(getHeapStatistics().heap_size_limit, megabytes * 2 ** 20 || Number.POSITIVE_INFINITY);
  }
  return limit;
}
