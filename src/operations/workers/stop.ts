import { setMaxListeners } from 'node:events';

/** Why work ended early: the caller's `AbortSignal` fired, or the time budget ran out. */
export type StopReason = 'interrupt' | 'budget';

/** The maximum timer delay. Node fires timers with a longer delay immediately. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** Combines a caller's signal and a time budget into one signal, and remembers which of them came first. */
export class Stop {
  reason: StopReason | null = null;
  /** Resolves when `signal` fires. */
  readonly when: Promise<void>;
  private readonly controller = new AbortController();
  readonly signal: AbortSignal = this.controller.signal;
  private readonly outer: AbortSignal | undefined;
  private readonly timer: NodeJS.Timeout | undefined;

  constructor(outer: AbortSignal | undefined, budgetMs: number | null = null) {
    // Remove the listener limit, because every queued job listens to this signal.
    setMaxListeners(0, this.signal);
    this.when = new Promise((resolve) => this.signal.addEventListener('abort', () => resolve()));
    this.outer = outer;
    if (outer?.aborted) this.interrupt();
    outer?.addEventListener('abort', this.interrupt);
    // A timer of 0 ms would race with the first seed.
    if (budgetMs === 0) this.expire();
    else if (budgetMs !== null) this.timer = setTimeout(() => this.expire(), Math.min(budgetMs, LONGEST_TIMER_MS));
  }

  readonly interrupt = (): void => this.stop('interrupt');

  /** Ends the time budget now. */
  expire(): void {
    this.stop('budget');
  }

  /** Removes the timer and the listener. */
  [Symbol.dispose](): void {
    clearTimeout(this.timer);
    this.outer?.removeEventListener('abort', this.interrupt);
  }

  private stop(reason: StopReason): void {
    this.reason ??= reason;
    this.controller.abort();
  }
}
