// The operations that show whether a service works again after a fault.

import { firstIndex } from '../../base/collections/sorted.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { Service } from '../availability/service.ts';
import { firstAnswerAmong } from './first-answer.ts';
import { NEVER, type Period } from './periods.ts';

export interface Probe {
  /** The first answered operation, from its invocation to its answer. Both times are `NEVER` if there is none. */
  readonly answer: Period;
  /** Without an answer, the end of the last attempt, or null if none was made. */
  readonly triedUntilUs: Microseconds | null;
  /** Without an answer, whether the first attempt failed or exceeded the outage threshold. */
  readonly isMissed: boolean;
}

export type ProbeFrom = (timeUs: Microseconds, writeWithinUs?: Microseconds) => Probe;

function firstInvokedFrom(operations: readonly ClientOperation[], timeUs: Microseconds): ClientOperation | undefined {
  return operations[firstIndex(operations.length, (index) => operations[index]!.invokedUs >= timeUs)];
}

/**
 * Returns a function that looks at the operations invoked from a time on. A read can be answered from a lease or a local
 * copy while the service is down, so only writes count if one is invoked within `writeWithinUs`.
 */
export function probesOf(service: Service): ProbeFrom {
  const { operations, usefulAnswers, rule, endUs } = service;
  const all = { attempts: operations, answers: usefulAnswers };
  const writes = { attempts: service.writes, answers: service.usefulWrites };
  return (timeUs, writeWithinUs = rule.outageThresholdUs) => {
    const nextWriteUs = firstInvokedFrom(writes.attempts, timeUs)?.invokedUs ?? NEVER;
    const { attempts, answers } = nextWriteUs - timeUs <= writeWithinUs ? writes : all;
    const first = firstInvokedFrom(attempts, timeUs);
    const answered = firstAnswerAmong(answers, timeUs);
    const answer = { fromUs: answered?.invokedUs ?? NEVER, untilUs: answered?.endedUs ?? NEVER };
    if (first === undefined || answered !== undefined) return { answer, triedUntilUs: null, isMissed: false };
    const isMissed = first.outcome !== null || endUs - first.invokedUs > rule.outageThresholdUs;
    return { answer, triedUntilUs: attempts.at(-1)!.endedUs ?? endUs, isMissed };
  };
}
