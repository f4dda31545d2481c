import type { Microseconds } from '../../sim/message.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';

/** A period in which requests were outstanding and none got a response. */
export interface Wait {
  readonly fromUs: Microseconds;
  readonly lengthUs: Microseconds;
}

/** A period without service. */
export interface Period {
  readonly fromUs: Microseconds;
  readonly untilUs: Microseconds;
  /**
   * The time at which a response showed that service had resumed, or null if service never resumed. This time is later
   * than `untilUs` if clients were idle in between.
   */
  readonly resumedUs: Microseconds | null;
}

export function lengthOf({ fromUs, untilUs }: Period): Microseconds {
  return untilUs - fromUs;
}

/**
 * Computes the waits between responses to a set of operations. Time without outstanding requests does not count as
 * waiting. After a client abandons an operation, the wait continues until a later operation completes. Any idle time
 * just before that later operation is excluded, because service may already have resumed by then.
 */
export class Waits {
  /** The longest wait that ended with a response; null if there was no response. */
  readonly answered: Wait | null;
  /** The wait after the last response; null if no request was outstanding then. */
  readonly unanswered: Wait | null;
  /** Every wait longer than `stallUs`. */
  readonly stalls: Period[] = [];
  private readonly operations: readonly ClientOperation[];
  /** The index of the first operation that may still be outstanding. */
  private first = 0;

  /**
   * @param operations in invocation order
   * @param answers their response times, ascending
   * @param fromUs the time from which waits are counted
   */
  constructor(
    operations: readonly ClientOperation[],
    answers: readonly Microseconds[],
    fromUs: Microseconds,
    endUs: Microseconds,
    stallUs: Microseconds = Number.POSITIVE_INFINITY,
  ) {
    this.operations = operations;
    let longest: Wait | null = null;
    let sinceUs = fromUs;
    for (const answerUs of answers) {
      if (answerUs < fromUs) continue;
      // A wait cannot be longer than the gap between two responses.
      if (answerUs - sinceUs > Math.min(stallUs, longest?.lengthUs ?? -1)) {
        const { fromUs: askedUs, untilUs, lastPauseUs } = this.waitBetween(sinceUs, answerUs);
        const lengthUs = untilUs - askedUs - lastPauseUs;
        if (lengthUs > (longest?.lengthUs ?? -1)) longest = { fromUs: askedUs, lengthUs };
        if (lengthUs > stallUs) this.stalls.push({ fromUs: askedUs, untilUs: askedUs + lengthUs, resumedUs: answerUs });
      }
      sinceUs = answerUs;
    }
    this.answered = longest;
    const rest = this.waitBetween(sinceUs, endUs);
    if (rest.untilUs - rest.fromUs > stallUs)
      this.stalls.push({ fromUs: rest.fromUs, untilUs: rest.untilUs, resumedUs: null });
    this.unanswered =
      rest.untilUs === rest.fromUs ? null : { fromUs: rest.fromUs, lengthUs: rest.untilUs - rest.fromUs };
  }

  /**
   * Trims an interval so that it starts at the first moment and ends at the last moment at which a request was
   * outstanding.
   */
  private waitBetween(sinceUs: Microseconds, untilUs: Microseconds) {
    const { operations } = this;
    while (this.first < operations.length && endOf(operations[this.first]!) <= sinceUs) this.first += 1;
    let fromUs: Microseconds | null = null;
    let coveredUs = sinceUs;
    let lastPauseUs = 0;
    for (let index = this.first; index < operations.length && coveredUs < untilUs; index += 1) {
      const operation = operations[index]!;
      if (operation.invokedUs > untilUs) break;
      if (endOf(operation) <= sinceUs) continue;
      const askedUs = Math.max(operation.invokedUs, sinceUs);
      if (fromUs !== null && askedUs > coveredUs) lastPauseUs = askedUs - coveredUs;
      fromUs ??= askedUs;
      coveredUs = Math.max(coveredUs, Math.min(endOf(operation), untilUs));
    }
    return { fromUs: fromUs ?? coveredUs, untilUs: coveredUs, lastPauseUs };
  }
}

function endOf({ endedUs }: ClientOperation): Microseconds {
  return endedUs ?? Number.POSITIVE_INFINITY;
}
