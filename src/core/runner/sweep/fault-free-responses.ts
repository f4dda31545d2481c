import type { RunResult } from '../run-result.ts';

/** Counts the responses that arrive while no fault is active, across all runs, to provide a baseline. */
export class FaultFreeResponses {
  private timeUs = 0;
  private answered = 0;

  add({ answers, faults, virtualTimeUs }: RunResult): void {
    const sliceUs = virtualTimeUs / answers.length;
    for (const [slice, count] of answers.entries()) {
      const fromUs = slice * sliceUs;
      const disturbed = faults.some(
        ({ startUs, endUs }) => startUs < fromUs + sliceUs && (endUs === null || endUs >= fromUs),
      );
      if (disturbed) continue;
      this.timeUs += sliceUs;
      this.answered += count;
    }
  }

  /**
   * The mean time between responses in microseconds, or null if there were no responses. This interval limits the
   * resolution of every metric that is derived from responses.
   */
  get meanGapUs(): number | null {
    return this.answered === 0 ? null : this.timeUs / this.answered;
  }
}
