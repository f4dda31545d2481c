import type { Microseconds } from '../message.ts';

/** Measures virtual time, except while it is paused. */
export class Stopwatch {
  private startedAt: Microseconds = 0;
  private pausedAt: Microseconds | null = null;

  elapsedAt(time: Microseconds): Microseconds {
    return (this.pausedAt ?? time) - this.startedAt;
  }

  /** Returns to zero. A paused stopwatch stays paused. */
  reset(time: Microseconds): void {
    this.startedAt = this.pausedAt ?? time;
  }

  pause(time: Microseconds): void {
    this.pausedAt ??= time;
  }

  resume(time: Microseconds): void {
    this.startedAt = time - this.elapsedAt(time);
    this.pausedAt = null;
  }
}
