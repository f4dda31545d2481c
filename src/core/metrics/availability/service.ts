import { eachOf } from '../../sim/each-of.ts';
import type { Microseconds } from '../../sim/message.ts';
import { type ClientOperation, isAnswered } from '../../workloads/history-recorder.ts';
import { firstAnswerAmong } from '../timeline/first-answer.ts';
import { lengthOf, longestOf, type MeasuredPeriod, overlapping, type Period } from '../timeline/periods.ts';
import type { Fault } from '../timeline/timeline.ts';
import { silencesOf } from './silences.ts';
import { sortByKey } from './sort-by-key.ts';
import { type OutageRule, stallsOf, type Wait, waitsOf } from './stalls.ts';

/** Records which client operations completed, and when. */
export class Service {
  /** The operations that succeeded or definitely failed, in response order, and their response times. */
  readonly answered: readonly ClientOperation[];
  readonly answers: readonly Microseconds[];
  /** The same operations without aborts. */
  readonly usefulAnswers: readonly ClientOperation[];
  readonly operations: readonly ClientOperation[];
  readonly endUs: Microseconds;
  readonly rule: OutageRule;
  private readonly known: {
    writes?: readonly ClientOperation[];
    usefulWrites?: readonly ClientOperation[];
    waits?: readonly Wait[];
    stalls?: readonly Period[];
    idleByEnd?: ReadonlyMap<Microseconds, Microseconds>;
  } = {};
  private readonly faults: readonly Fault[];

  constructor(
    operations: readonly ClientOperation[],
    endUs: Microseconds,
    rule: OutageRule,
    faults: readonly Fault[] = [],
  ) {
    this.faults = faults;
    this.operations = operations;
    this.endUs = endUs;
    this.rule = rule;
    this.answered = inResponseOrder(operations.filter(isAnswered));
    this.answers = eachOf(this.answered, ({ endedUs }) => endedUs!);
    this.usefulAnswers = this.answered.filter(rule.isAnswer);
  }

  /** @internal The writes among `operations`. */
  get writes(): readonly ClientOperation[] {
    this.known.writes ??= this.operations.filter(this.rule.isWrite);
    return this.known.writes;
  }

  /** @internal The writes among `usefulAnswers`. */
  get usefulWrites(): readonly ClientOperation[] {
    this.known.usefulWrites ??= this.usefulAnswers.filter(this.rule.isWrite);
    return this.known.usefulWrites;
  }

  get waits(): readonly Wait[] {
    this.known.waits ??= waitsOf(this.operations, this.rule, this.endUs, this.faults).concat(
      silencesOf(this.faults, this.usefulAnswers, this.endUs),
    );
    return this.known.waits;
  }

  get stalls(): readonly Period[] {
    this.known.stalls ??= stallsOf(this.waits);
    return this.known.stalls;
  }

  /**
   * @internal A wait that leaves out idle time ends before the answer that ended it, and so does a period that ends
   * with this wait. Returns the period up to that answer, with the same measured length.
   */
  untilAnswer(period: MeasuredPeriod): MeasuredPeriod {
    this.known.idleByEnd ??= new Map(
      this.waits.filter(({ idleUs }) => idleUs).map(({ untilUs, idleUs }) => [untilUs, idleUs!]),
    );
    const idleUs = lengthOf(period) > 0 ? (this.known.idleByEnd.get(period.untilUs) ?? 0) : 0;
    return { ...period, untilUs: period.untilUs + idleUs, excludedUs: (period.excludedUs ?? 0) + idleUs };
  }

  get hasOperations(): boolean {
    return this.operations.length > 0;
  }

  /** The time of the last invocation; 0 if there was none. */
  get askedUntil(): Microseconds {
    return this.operations.reduce((last, { invokedUs }) => Math.max(last, invokedUs), 0);
  }

  /** The first answer at or after `answeredFrom` to an operation invoked at or after `invokedFrom`, or null. */
  firstAnswerTo(invokedFrom: Microseconds, answeredFrom: Microseconds = 0): Microseconds | null {
    return firstAnswerAmong(this.usefulAnswers, invokedFrom, answeredFrom)?.endedUs ?? null;
  }

  /** The length of the longest stall within an interval. */
  longestWait(fromUs: Microseconds, untilUs: Microseconds): Microseconds {
    return lengthOf(longestOf(overlapping(this.stalls, fromUs, untilUs), fromUs, untilUs));
  }

  /** The number of answers in each of `count` equal slices of the run. */
  slices(count: number): number[] {
    const slices = new Array<number>(count).fill(0);
    this.usefulAnswers.forEach(({ endedUs }) => {
      slices[Math.min(count - 1, Math.floor((endedUs! * count) / this.endUs))]! += 1;
    });
    return slices;
  }
}

function inResponseOrder(answered: readonly ClientOperation[]): readonly ClientOperation[] {
  const order = new Int32Array(answered.length);
  const times = new Float64Array(answered.length);
  for (let index = 0; index < answered.length; index += 1) {
    order[index] = index;
    times[index] = answered[index]!.endedUs!;
  }
  sortByKey(order, times);
  return eachOf(answered, (_, position) => answered[order[position]!]!);
}
