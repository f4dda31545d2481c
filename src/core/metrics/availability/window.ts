import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { Period } from '../timeline/periods.ts';
import { invokedIn } from './invoked-in.ts';
import type { Service } from './service.ts';

/**
 * The operations that latency, throughput, goodput, abort rate and availability cover: those that are invoked from the
 * end of the start-up until the settle phase. Each is followed to its end, even if that lies in the settle phase.
 */
export class MeasuredWindow implements Period {
  readonly fromUs: Microseconds;
  readonly untilUs: Microseconds;
  readonly operations: readonly ClientOperation[];
  /** Without the operations that the end of the run cuts off, unless they have already waited for a whole timeout. */
  readonly judged: readonly ClientOperation[];

  /** @param wanted from the end of the start-up to the start of the settle phase */
  constructor({ operations, endUs }: Service, wanted: Period, attemptUs: Microseconds) {
    const untilUs = Math.min(wanted.untilUs, endUs);
    const inside = invokedIn({ fromUs: wanted.fromUs, untilUs }, operations);
    // If the clients send all their operations during the start-up, the run is measured as a whole.
    const isWholeRun = inside.length === 0;
    this.fromUs = isWholeRun ? 0 : wanted.fromUs;
    this.untilUs = isWholeRun ? endUs : untilUs;
    this.operations = isWholeRun ? operations : inside;
    this.judged = this.operations.filter(({ outcome, invokedUs }) => outcome !== null || endUs - invokedUs > attemptUs);
  }

  /** The number of matching operations per second. */
  rateOf(matches: (operation: ClientOperation) => boolean): number {
    return (this.countOf(matches) * 1_000_000) / (this.untilUs - this.fromUs);
  }

  /** The fraction of the judged operations that match, or null if there are none. */
  fractionOf(matches: (operation: ClientOperation) => boolean): number | null {
    return this.judged.length === 0 ? null : this.countOf(matches) / this.judged.length;
  }

  private countOf(matches: (operation: ClientOperation) => boolean): number {
    let count = 0;
    for (let index = 0; index < this.judged.length; index += 1) if (matches(this.judged[index]!)) count += 1;
    return count;
  }
}
