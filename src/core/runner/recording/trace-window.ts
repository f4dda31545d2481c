import type { Microseconds } from '../../sim/message.ts';

/**
 * A run that produces fewer trace rows than this limit is recorded in full. For most protocols, the limit corresponds
 * to at least a minute of virtual time.
 */
export const MAX_TRACE_ROWS = 400_000;
/**
 * The number of discardable trace rows that are kept before the time of interest when a run is too long to record in
 * full.
 */
export const MAX_NARRATED_ROWS = 100_000;

/** The number of rows between two estimates. */
const BLOCK = 10_000;
/** An estimate allows for a run that produces rows more slowly than it has so far, by this factor. */
const MARGIN = 1.3;

/** Limits the recording of a long run to the events that lead up to a given time. */
export interface TraceWindow {
  readonly untilUs: Microseconds;
  /**
   * @internal Skips the discardable rows before this time. If an estimated time proves too late, the record has
   * `missingFromUs`.
   */
  readonly fromUs?: Microseconds | 'estimated';
}

/** A window that never begins, for a caller that reads only the history of a record. */
export const HISTORY_ONLY: TraceWindow = { fromUs: Number.POSITIVE_INFINITY, untilUs: Number.POSITIVE_INFINITY };

/** Finds the time at which a window begins. Recording the earlier rows would cost more than the run itself. */
export class WindowStart {
  private readonly window: TraceWindow;
  private fromUs: Microseconds;
  /** The number of discardable rows up to the end of the window. */
  private rows = 0;
  /** The position of the last skipped row, or 0. */
  private lastSkipped = 0;
  /** The time at which each block of rows began. */
  private readonly blocksUs: Microseconds[] = [0];

  constructor(window: TraceWindow) {
    this.window = window;
    this.fromUs = typeof window.fromUs === 'number' ? window.fromUs : 0;
  }

  /** Counts a discardable row, and returns whether it comes before the window. */
  skips(nowUs: Microseconds): boolean {
    this.rows += 1;
    if (this.rows % BLOCK === 0) this.startBlock(nowUs);
    if (nowUs >= this.fromUs) return false;
    this.lastSkipped = this.rows;
    return true;
  }

  /** If rows of the window have been skipped, the time from which another run must record. */
  get missingFromUs(): Microseconds | null {
    if (this.lastSkipped === 0) return null;
    if (this.rows < MAX_TRACE_ROWS) return 0;
    // A further block has the sends of the messages that are in flight when the window begins.
    const first = this.rows - MAX_NARRATED_ROWS - BLOCK;
    return this.lastSkipped < first ? null : this.blocksUs[Math.floor(first / BLOCK) - 1]!;
  }

  private startBlock(nowUs: Microseconds): void {
    this.blocksUs.push(nowUs);
    const { fromUs, untilUs } = this.window;
    if (fromUs !== 'estimated' || nowUs === 0) return;
    const rowUs = (MARGIN * nowUs) / this.rows;
    const isLong = this.rows + (untilUs - nowUs) / rowUs >= MAX_TRACE_ROWS;
    this.fromUs = isLong ? untilUs - (MAX_NARRATED_ROWS + BLOCK) * rowUs : 0;
  }
}
