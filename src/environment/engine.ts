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
 * With these flags, objects that are created once per run get their final V8 shape in the second run. By default, they
 * get it in the ninth run, and optimised code then has to be discarded. The flags also allow more polymorphism, because
 * protocols have more than four kinds of messages and listeners.
 */
const FOR_RUNS = ['--no-lazy-feedback-allocation', '--max-valid-polymorphic-map-count=10', '--no-turbo-loop-peeling'];

/** Much code runs only once per seed and is never optimised. This flag takes it out of the interpreter sooner. */
const EARLY_BASELINE_CODE = '--no-baseline-batch-compilation';

/**
 * A worker delays optimisation until it has seen most of a run, because code that is optimised earlier is soon discarded.
 * The other cores have workers of their own, so collecting garbage in parallel only adds work.
 */
const FOR_WORKERS = ['--interrupt-budget=200000', '--no-parallel-scavenge'];

/**
 * Delays JIT optimisation. Most commands finish too soon to benefit from optimising every frequently called function,
 * and the optimisation would take a quarter of the time of a single-seed run.
 */
const FOR_SHORT_WORK = ['--interrupt-budget=400000'];

const BASELINE_WEB_ASSEMBLY = ['--no-wasm-dynamic-tiering', '--no-wasm-tier-up'];

/**
 * The kind of process that may change V8 flags. Null if splitbrain is used as a library, because a library must not
 * change its host's V8 flags.
 */
let owner: 'command' | 'worker' | null = null;
let isTuned = false;

/** Allows V8 flags to be changed in this process. */
export function allowEngineFlags(by: 'command' | 'worker'): void {
  owner = by;
}

/**
 * Reduces wasted JIT compilation on Node 20; later versions have a mid-tier compiler. Call this function after loading
 * code, because V8 rejects cached bytecode once a flag has changed.
 */
export function tuneEngine(): void {
  if (owner === null || isTuned || !process.versions.node.startsWith('20.')) return;
  isTuned = true;
  const ownFlags = owner === 'command' ? FOR_SHORT_WORK : FOR_WORKERS;
  for (const flag of [...ownFlags, EARLY_BASELINE_CODE, ...FOR_RUNS]) setFlagsFromString(flag);
}

/**
 * Call this function before compiling a Go server. On Node 20, optimising such a large module costs more than it gains.
 * Later versions of Node run the module faster if they optimise it earlier than they do by default.
 */
export function tuneWebAssembly(): void {
  const flags = process.versions.node.startsWith('20.') ? BASELINE_WEB_ASSEMBLY : ['--wasm-tiering-budget=1000000'];
  if (owner !== null) for (const flag of flags) setFlagsFromString(flag);
}

/**
 * Call this function before compiling PostgreSQL. Simulated statements are small, so optimising the module takes more
 * time than it saves.
 */
export function skipWebAssemblyOptimisation(): void {
  if (owner !== null) for (const flag of BASELINE_WEB_ASSEMBLY) setFlagsFromString(flag);
}

/**
 * Call this function before running a large program. The program's modules are evaluated again at every start, and live
 * long enough to reach the old generation. By default, V8 lets that generation grow fourfold before collecting it.
 */
export function limitHeapGrowth(): void {
  if (owner !== null) setFlagsFromString('--heap-growing-percent=50');
}

/** Whether the heap has room for more work, and the process uses at most `maxBytes`. */
export function hasRoom(maxBytes: number): boolean {
  const { used_heap_size: used } = getHeapStatistics();
  if (owner !== null && used > LARGE) for (const flag of FRUGAL) setFlagsFromString(flag);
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
