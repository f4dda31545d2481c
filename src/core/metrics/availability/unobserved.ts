// The time in which nothing shows whether the service works. docs/reference/metrics.md#unobserved-time states how it
// affects a bound.

import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { MeasuredRun, Sample } from '../metric.ts';
import { clipped, lengthOf, merged, type Period } from '../timeline/periods.ts';
import { silencesOf } from './silences.ts';

/**
 * The periods in which no operation is in flight and no leader is missing. Only a write shows that the service works,
 * unless the clients never write. A read that fails or hangs shows that it does not.
 *
 * @param operations those of the clients whose service is in question
 */
export function unobservedPeriodsOf(
  { service, vacancies, disturbances, timeline, endUs }: MeasuredRun,
  operations: readonly ClientOperation[] = service.operations,
): readonly Period[] {
  const { rule, usefulAnswers } = service;
  const hasWrites = operations.some((each) => rule.isWrite(each));
  const isQuickRead = (each: ClientOperation) =>
    !rule.isWrite(each) && rule.isAnswer(each) && each.endedUs! - each.invokedUs <= disturbances.limitUs;
  const observed: Period[] = operations
    .filter((each) => !(hasWrites && isQuickRead(each)))
    .map(({ invokedUs, endedUs }) => ({ fromUs: invokedUs, untilUs: endedUs ?? endUs }))
    .concat(vacancies, silencesOf(timeline.faults, usefulAnswers, endUs));
  return gapsIn({ fromUs: 0, untilUs: endUs }, merged(observed.sort((a, b) => a.fromUs - b.fromUs)));
}

/**
 * What remains of some periods without service if the service worked while it was unobserved. A client pauses between
 * any two requests, so a pause interrupts a period only if it exceeds the outage threshold.
 */
export function observedPartsOf(
  periods: readonly Period[],
  run: MeasuredRun,
  operations?: readonly ClientOperation[],
): readonly Period[] {
  const isLong = (period: Period) => lengthOf(period) > run.service.rule.outageThresholdUs;
  if (!periods.some(isLong)) return periods;
  const pauses = unobservedPeriodsOf(run, operations).filter(isLong);
  return periods.flatMap((period) => gapsIn(period, pauses));
}

/** Adds the time that a sample would have with service in all unobserved time, if that is shorter. */
export function withBestCase(sample: Sample, bestCase: Microseconds): Sample {
  return bestCase < (sample.value ?? sample.observedUs ?? 0) ? { ...sample, bestCase } : sample;
}

/** The parts of a period that a list of disjoint, ordered periods leaves free. */
function gapsIn(whole: Period, covered: readonly Period[]): readonly Period[] {
  const inside = clipped(covered, whole.fromUs, whole.untilUs);
  const starts = [whole.fromUs, ...inside.map(({ untilUs }) => untilUs)];
  return starts
    .map((fromUs, index) => ({ fromUs, untilUs: inside[index]?.fromUs ?? whole.untilUs }))
    .filter((gap) => lengthOf(gap) > 0);
}
