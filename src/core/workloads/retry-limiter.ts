import type { Microseconds } from '../sim/message.ts';

/** The limits on a client's retries. A null value disables the corresponding limit. */
export interface RetryLimits {
  /** The number of allowed retries, as a fraction of the number of operations. */
  readonly budget: number | null;
  readonly breaker: { readonly failures: number; readonly pauseUs: Microseconds } | null;
}

/**
 * The capacity and initial balance of a non-zero retry budget. The initial balance ensures that a single lost message
 * does not cause an operation to fail.
 */
const MAX_TOKENS = 10;

/**
 * One client's retry budget and circuit breaker. The breaker opens after consecutive failures. After a configured
 * pause, the breaker becomes half-open and admits one trial request, whose outcome closes or reopens the breaker.
 */
export class RetryLimiter {
  private readonly limits: RetryLimits;
  private tokens: number;
  private failures = 0;
  private state: 'closed' | 'open' | 'half-open' = 'closed';
  private openUntil: Microseconds = 0;

  constructor(limits: RetryLimits) {
    this.limits = limits;
    this.tokens = limits.budget === 0 ? 0 : MAX_TOKENS;
  }

  get isClosed(): boolean {
    return this.state === 'closed';
  }

  /**
   * Returns true if a new operation may start. The first operation that is admitted after the circuit breaker's pause
   * is the trial request.
   */
  admits(now: Microseconds): boolean {
    if (this.state !== 'open' || now < this.openUntil) return this.isClosed;
    this.state = 'half-open';
    return true;
  }

  /** Adds a fraction of a retry to the budget for each operation that starts. */
  begins(): void {
    this.tokens = Math.min(MAX_TOKENS, this.tokens + (this.limits.budget ?? 0));
  }

  answered(): void {
    this.failures = 0;
    if (this.state === 'half-open') this.state = 'closed';
  }

  /**
   * Records an attempt that timed out or was refused. Attempts that end while the circuit breaker is open do not extend
   * the time for which it stays open.
   */
  failed(now: Microseconds): void {
    const { breaker } = this.limits;
    if (breaker === null || this.state === 'open') return;
    this.failures += 1;
    if (this.isClosed && this.failures < breaker.failures) return;
    this.failures = 0;
    this.state = 'open';
    this.openUntil = now + breaker.pauseUs;
  }

  /** Takes one retry from the budget. Returns false if the circuit breaker is not closed or the budget is exhausted. */
  allowsRetry(): boolean {
    if (!this.isClosed) return false;
    if (this.limits.budget === null) return true;
    if (this.tokens < 1) return false;
    this.tokens -= 1;
    return true;
  }
}
