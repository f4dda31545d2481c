import { firstIndex } from '../../base/collections/sorted.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { Period } from '../timeline/periods.ts';

/** @param operations in the order of their invocations */
export function invokedIn(
  { fromUs, untilUs }: Period,
  operations: readonly ClientOperation[],
): readonly ClientOperation[] {
  const firstFrom = (timeUs: Microseconds) =>
    firstIndex(operations.length, (index) => operations[index]!.invokedUs >= timeUs);
  return operations.slice(firstFrom(fromUs), firstFrom(untilUs));
}
