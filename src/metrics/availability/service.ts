import type { Microseconds } from '../../sim/message.js';
import { type ClientOperation, isAnswered } from '../../workloads/history-recorder.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import { Waits } from './waits.js';

/**
 * A gap between responses counts as an outage if it exceeds the mean gap by this factor. Only the deprecated gap-based
 * methods use this constant.
 */
const OUTAGE_GAPS = 10;

/**
 * Sorts operations by response time. Insertion sort is fast here, because invocation order is close to response order.
 */
function inOrderOfAnswers(operations: readonly ClientOperation[]): readonly ClientOperation[] {
  const answered: ClientOperation[] = [];
  for (const operation of operations) {
    if (!isAnswered(operation)) continue;
    let place = answered.length;
    while (place > 0 && answered[place - 1]!.endedUs! > operation.endedUs!) {
      answered[place] = answered[place - 1]!;
      place -= 1;
    }
    answered[place] = operation;
  }
  return answered;
}

/** The median latency of completed operations; 0 if there are none. */
export function medianLatency(answered: readonly ClientOperation[]): Microseconds {
  const latencies = new Float64Array(answered.map(({ invokedUs, endedUs }) => endedUs! - invokedUs));
  return latencies.sort()[latencies.length >> 1] ?? 0;
}

/** The service as clients saw it: which operations completed, and when. */
export class Service {
  /** The operations that succeeded or were rejected by the state machine, in response order. */
  readonly answered: readonly ClientOperation[];
  /** The response times of the completed operations. */
  readonly answers: readonly Microseconds[];
  private readonly operations: readonly ClientOperation[];
  private readonly endUs: Microseconds;

  constructor(operations: readonly ClientOperation[], endUs: Microseconds) {
    this.operations = operations;
    this.endUs = endUs;
    this.answered = inOrderOfAnswers(operations);
    this.answers = this.answered.map(({ endedUs }) => endedUs!);
  }

  get hasOperations(): boolean {
    return this.operations.length > 0;
  }

  /** The time of the last invocation; 0 if there was none. */
  get askedUntil(): Microseconds {
    return this.operations.reduce((last, { invokedUs }) => Math.max(last, invokedUs), 0);
  }

  /**
   * Returns the time of the first response at or after `answeredFrom` whose operation was invoked at or after
   * `invokedFrom`, or null if there is none.
   */
  firstAnswerTo(invokedFrom: Microseconds, answeredFrom: Microseconds = 0): Microseconds | null {
    const first = this.answered.find(({ invokedUs, endedUs }) => invokedUs >= invokedFrom && endedUs! >= answeredFrom);
    return first === undefined ? null : first.endedUs;
  }

  /**
   * Returns true if clients saw no disruption. Clients saw no disruption if no operation took longer than `mostUs`
   * between `fromUs` and the first response to a later operation.
   */
  isUndisturbed(fromUs: Microseconds, mostUs: Microseconds): boolean {
    const untilUs = this.firstAnswerTo(fromUs) ?? this.endUs;
    return this.operations.every(({ invokedUs, endedUs }) => {
      const end = endedUs ?? this.endUs;
      return invokedUs > untilUs || end < fromUs || end - invokedUs <= mostUs;
    });
  }

  /** The longest time within an interval in which clients waited and none got a response. */
  longestWait(fromUs: Microseconds, untilUs: Microseconds): Microseconds {
    if (untilUs <= fromUs) return 0;
    const answers = this.answers.filter((answerUs) => answerUs > fromUs && answerUs <= untilUs);
    const { answered, unanswered } = new Waits(this.operations, answers, fromUs, Math.min(untilUs, this.endUs));
    return Math.max(answered?.lengthUs ?? 0, unanswered?.lengthUs ?? 0);
  }

  /**
   * The longest gap between responses that overlaps a fault episode, or null if the run ended during an outage.
   *
   * @deprecated This method treats time in which clients sent no requests as an outage. Use `outages.downtime`.
   */
  longestGapTouching(episode: MeasuredEpisode): number | null {
    const { startUs, endUs } = episode;
    const until = endUs ?? this.endUs;
    const last = this.answers[this.answers.length - 1];
    if (last === undefined) return null;
    let longest = 0;
    let fromUs = 0;
    for (const toUs of this.answers) {
      if (toUs >= startUs && fromUs <= until) longest = Math.max(longest, toUs - fromUs);
      fromUs = toUs;
    }
    if (last >= until) return longest;
    const mean = this.meanGap([episode]);
    const rest = this.endUs - last;
    return mean !== null && rest <= OUTAGE_GAPS * mean ? Math.max(longest, rest) : null;
  }

  /**
   * Returns the fraction of time that is not in an outage, where an outage is a gap between responses that is longer
   * than ten times the mean gap.
   *
   * @deprecated This method treats time in which clients sent no requests as an outage. Use `outages.downtime`.
   */
  availableShare(episodes: readonly MeasuredEpisode[]): number {
    const mean = this.meanGap(episodes);
    if (mean === null) return this.answers.length === this.operations.length ? 1 : 0;
    let outage = 0;
    let fromUs = 0;
    for (const toUs of [...this.answers, this.endUs]) {
      if (toUs - fromUs > OUTAGE_GAPS * mean) outage += toUs - fromUs;
      fromUs = toUs;
    }
    return 1 - outage / this.endUs;
  }

  /**
   * The mean gap between responses while no fault is active. If faults are active throughout the run, the mean is taken
   * over the whole run.
   */
  meanGap(episodes: readonly MeasuredEpisode[]): number | null {
    const { answers } = this;
    if (answers.length < 2) return null;
    let calm = 0;
    let calmUs = 0;
    for (let index = 1; index < answers.length; index += 1) {
      const fromUs = answers[index - 1]!;
      const toUs = answers[index]!;
      if (episodes.some(({ startUs, endUs }) => toUs >= startUs && fromUs <= (endUs ?? this.endUs))) continue;
      calm += 1;
      calmUs += toUs - fromUs;
    }
    return calm > 0 ? calmUs / calm : (answers[answers.length - 1]! - answers[0]!) / (answers.length - 1);
  }

  /** The fraction of finished operations that got a response. */
  availability(): number | null {
    const ended = this.operations.filter(({ outcome }) => outcome !== null).length;
    return ended === 0 ? null : this.answers.length / ended;
  }

  /** Responses per second. */
  throughput(): number {
    return (this.answers.length * 1_000_000) / this.endUs;
  }

  /** The number of responses in each of `count` equal slices of the run. */
  slices(count: number): number[] {
    const slices = new Array<number>(count).fill(0);
    for (const answer of this.answers) slices[Math.min(count - 1, Math.floor((answer * count) / this.endUs))]! += 1;
    return slices;
  }
}
