// A server's periodic timers get their phase from an early start. Its clocks are behind until the first event that it has
// waited for, as if its start had taken that long. Its periodic timers count from that start, and all others from now.

import type { Microseconds } from '../../core/sim/message.ts';
import type { DrawnPhase } from '../../core/sim/time/timer-phase.ts';

/** The shortest delay of `setTimeout`. Shorter timers are steps of the event loop. */
export const SHORTEST_TIMEOUT_US = 1000;

/** Names a timer of a program's start. The delay is a part of the name, because the start may differ between seeds. */
export function startTimerName(id: number, delayUs: Microseconds): string {
  return `${id} ${delayUs}`;
}

export class EarlyStart {
  /** How far the program's clocks are behind those of its machine. */
  behindUs: Microseconds;
  private readonly periods: DrawnPhase['periods'];
  private readonly immediates = new Set<unknown>();

  constructor(phase: DrawnPhase | null) {
    this.behindUs = phase?.leadUs ?? 0;
    this.periods = phase?.periods;
  }

  /** Returns the delay of a new timer on the machine's clock. */
  delayOf(id: number, delayUs: Microseconds): Microseconds {
    if (this.behindUs === 0) return delayUs;
    if (delayUs < SHORTEST_TIMEOUT_US) this.immediates.add(id);
    if (!this.periods?.has(startTimerName(id, delayUs))) return delayUs;
    return Math.ceil(this.behindUs / delayUs) * delayUs - this.behindUs;
  }

  /** Lets the clocks catch up, unless the event is a part of the start. */
  before(kind: string, timer: unknown): void {
    if (this.behindUs === 0 || kind === 'start' || kind === 'durable') return;
    if (kind !== 'timer' || !this.immediates.delete(timer)) this.behindUs = 0;
  }
}
