// Finds the periods in which a service answered late. They are counted in operations, not in stalled time, so that the
// result does not depend on the load.
import { countUpTo } from '../../base/collections/sorted.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { invokedIn } from '../availability/invoked-in.ts';
import type { Service } from '../availability/service.ts';
import type { MeasuredRun } from '../metric.ts';
import { lastOverlapping, lengthOf, merged, type Period } from '../timeline/periods.ts';

export interface SlowPeriod extends Period {
  /** The longest time for which operations waited while none like them was answered. */
  readonly silenceUs: Microseconds;
  /** Whether most operations were late. */
  readonly isThroughout: boolean;
}

/** Under a light load, the only two writes during a fault may both be late by chance. */
const FEWEST_LATE = 3;

/** Under a heavy load, three late writes among many are only the tail of the latency. */
const LEAST_LATE_FRACTION = 0.2;

/** If a lossy network always delays a third of the writes, a fault is to blame only if it delays two thirds. */
const ABOVE_USUAL_FACTOR = 2;

/** Three clients that wait for one failover are all late. A slow period is at least this many times one wait. */
const FEWEST_WAITS = 2;

/** Writes and reads are examined separately, because a replica may answer reads while no write succeeds. */
interface OperationClass {
  /** In the order of their invocations. */
  readonly operations: readonly ClientOperation[];
  readonly answersUs: readonly Microseconds[];
  readonly usualLateFraction: number;
}

export function slowPeriodsOf(run: MeasuredRun): readonly SlowPeriod[] {
  const { timeline, disturbances, service } = run;
  const degraded = timeline.faults.filter(({ degrades }) => degrades);
  const windows = joined([...degraded, ...disturbances.outages]);
  if (windows.length === 0) return [];
  const isLate = (operation: ClientOperation): boolean => latencyOf(operation, service) > disturbances.limitUs;
  const disturbed = joined([...timeline.faults, ...disturbances.outages]);
  const classes = [true, false].map((isWrite): OperationClass => {
    const belongs = (operation: ClientOperation) => service.rule.isWrite(operation) === isWrite;
    const operations = service.operations.filter(
      (each) => belongs(each) && each.invokedUs >= disturbances.measuredFromUs,
    );
    const calm = operations.filter(({ invokedUs }) => !lastOverlapping(disturbed, invokedUs, invokedUs + 1));
    return {
      operations,
      answersUs: service.usefulAnswers.filter(belongs).map(({ endedUs }) => endedUs!),
      usualLateFraction: calm.filter(isLate).length / Math.max(1, calm.length),
    };
  });
  return windows.flatMap((window) => slowPeriodIn(window, classes, isLate, service) ?? []);
}

function slowPeriodIn(
  window: Period,
  classes: readonly OperationClass[],
  isLate: (operation: ClientOperation) => boolean,
  service: Service,
): SlowPeriod | null {
  const parts = classes.map(({ operations, answersUs, usualLateFraction }) => {
    const invoked = invokedIn(window, operations);
    const late = invoked.filter(isLate);
    const fraction = late.length / invoked.length;
    const isSlow = areOftenLate(late.length, fraction, usualLateFraction);
    return { late, fraction, isSlow, invoked, answersUs };
  });
  const slow = parts.filter(({ isSlow }) => isSlow);
  const late = slow.flatMap((part) => part.late);
  if (late.length === 0) return null;
  const fromUs = late.reduce((first, { invokedUs }) => Math.min(first, invokedUs), service.endUs);
  const untilUs = late.reduce((last, { endedUs }) => Math.max(last, endedUs ?? service.endUs), 0);
  const silenceUs = Math.max(...parts.map(({ invoked, answersUs }) => longestSilence(invoked, answersUs, service)));
  if (isSingleWait({ fromUs, untilUs }, late, silenceUs, service)) return null;
  return {
    fromUs,
    untilUs,
    silenceUs,
    isThroughout: slow.some(({ fraction }) => fraction > 1 / 2),
  };
}

function areOftenLate(count: number, fraction: number, usualFraction: number): boolean {
  return count >= FEWEST_LATE && fraction >= LEAST_LATE_FRACTION && fraction >= ABOVE_USUAL_FACTOR * usualFraction;
}

/** Whether the late operations have all waited for the end of one outage. */
function isSingleWait(
  period: Period,
  late: readonly ClientOperation[],
  silenceUs: Microseconds,
  service: Service,
): boolean {
  const meanLatencyUs = late.reduce((sum, each) => sum + latencyOf(each, service), 0) / late.length;
  return lengthOf(period) < FEWEST_WAITS * Math.max(silenceUs, meanLatencyUs);
}

/** An operation without an answer waits until another one of its class gets one. */
function longestSilence(
  operations: readonly ClientOperation[],
  answersUs: readonly Microseconds[],
  service: Service,
): Microseconds {
  const nextAnswerUs = (timeUs: Microseconds) => answersUs[countUpTo(answersUs, timeUs)] ?? service.endUs;
  const waits = operations.map((operation) => ({
    fromUs: operation.invokedUs,
    untilUs: service.rule.isAnswer(operation) ? operation.endedUs! : nextAnswerUs(operation.invokedUs),
  }));
  let longestUs = 0;
  for (const wait of merged(waits)) {
    for (let fromUs = wait.fromUs; fromUs < wait.untilUs; fromUs = nextAnswerUs(fromUs))
      longestUs = Math.max(longestUs, lengthOf({ fromUs, untilUs: Math.min(wait.untilUs, nextAnswerUs(fromUs)) }));
  }
  return longestUs;
}

function latencyOf({ invokedUs, endedUs }: ClientOperation, { endUs }: Service): Microseconds {
  return (endedUs ?? endUs) - invokedUs;
}

function joined(periods: readonly Period[]): readonly Period[] {
  return merged(periods.toSorted((a, b) => a.fromUs - b.fromUs));
}
