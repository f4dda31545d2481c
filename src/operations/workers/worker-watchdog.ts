import type { Phase, WorkerSample } from './heartbeat.ts';

/** For each phase, the CPU seconds that a job may use without yielding. Checking a history can be legitimately slow. */
const LIMITS: Readonly<Record<Phase, { readonly seconds: number; readonly reason: string }>> = {
  idle: { seconds: Number.POSITIVE_INFINITY, reason: '' },
  events: { seconds: 10, reason: 'a handler does not return' },
  judgement: { seconds: 300, reason: 'checking the run does not finish' },
};
/**
 * The minimum number of seconds that each sample adds to a handler's running time, so that a handler that blocks
 * without using the CPU is also detected.
 */
const MIN_WORK = 0.025;
/**
 * While a job is being stopped, a handler counts as hung after this many seconds. Extra time is allowed per gigabyte of
 * memory, for garbage collection.
 */
const SUSPECT = { seconds: 0.5, perGigabyte: 2 } as const;
/**
 * The CPU seconds that a handler may run while memory is nearly full. After that, the watchdog reports that the worker
 * is out of memory.
 */
const LIMIT_WITH_FULL_MEMORY = 5;
/** Memory counts as nearly full above this fraction of the heap limit. */
const FULL = 0.5;

/**
 * Detects a hung worker from its heartbeat samples. The watchdog counts CPU time, so that a busy or suspended machine
 * does not cause a false positive.
 */
export class WorkerWatchdog {
  private readonly heapBytes: number;
  private readonly handlerSeconds: number;
  private last: WorkerSample = { turns: 0, phase: 'idle', cpuSeconds: 0, bytes: 0 };
  /** The CPU seconds used since the job last yielded. */
  private worked = 0;

  /** @param handlerSeconds the CPU seconds after which a handler counts as hung */
  constructor(heapBytes: number, handlerSeconds = LIMITS.events.seconds) {
    this.handlerSeconds = handlerSeconds;
    this.heapBytes = heapBytes;
  }

  get isOutOfMemory(): boolean {
    const { phase, bytes } = this.last;
    return phase === 'events' && bytes > this.heapBytes * FULL && this.worked >= LIMIT_WITH_FULL_MEMORY;
  }

  /** Takes the next sample. Returns why the worker must be killed, or null. */
  check(sample: WorkerSample): string | null {
    const { turns, phase, cpuSeconds } = sample;
    this.worked = turns === this.last.turns ? this.worked + Math.max(cpuSeconds - this.last.cpuSeconds, MIN_WORK) : 0;
    this.last = sample;
    if (this.isOutOfMemory) return 'out of memory: a handler keeps allocating and does not return';
    const limit = phase === 'events' ? this.handlerSeconds : LIMITS[phase].seconds;
    return this.worked < limit ? null : LIMITS[phase].reason;
  }

  /** The reason to kill a stopping worker instead of waiting for it, or null if there is no such reason. */
  get suspicion(): string | null {
    const { phase, bytes } = this.last;
    const isSuspect = phase === 'events' && this.worked >= SUSPECT.seconds + (SUSPECT.perGigabyte * bytes) / 2 ** 30;
    return isSuspect ? 'a handler had not returned when the run was stopped' : null;
  }

  get sample(): WorkerSample {
    return this.last;
  }
}
