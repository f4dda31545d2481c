import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { firstAnswerAmong } from '../timeline/first-answer.ts';
import type { Fault } from '../timeline/timeline.ts';
import type { Wait } from './stalls.ts';

/**
 * A stopped program cannot report an operation, so its silence is no idle time. It waits from the fault until its next
 * answer or, if it has nothing more to do, until the fault ends.
 *
 * @param answers in the order of their ends
 */
export function silencesOf(
  faults: readonly Fault[],
  answers: readonly ClientOperation[],
  endUs: Microseconds,
): readonly Wait[] {
  const stops = faults.flatMap((fault) => (fault.stoppedReporters ?? []).map((client) => ({ client, fault })));
  if (stops.length === 0) return [];
  const byClient = Map.groupBy(answers, ({ client }) => client);
  return stops.flatMap(({ client, fault: { fromUs, untilUs: faultEndUs } }) => {
    const own = byClient.get(client);
    if (own === undefined) return [];
    const untilUs = firstAnswerAmong(own, fromUs)?.endedUs ?? Math.min(faultEndUs, endUs);
    return untilUs > fromUs ? [{ client, fromUs, untilUs, servedUs: null, isMissed: true }] : [];
  });
}
