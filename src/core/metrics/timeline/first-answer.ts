import { firstIndex } from '../../base/collections/sorted.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';

/** The first of some answers, which are in order, that is not before `answeredFromUs` and was asked for from `invokedFromUs`. */
export function firstAnswerAmong(
  answers: readonly ClientOperation[],
  invokedFromUs: Microseconds,
  answeredFromUs: Microseconds = 0,
): ClientOperation | undefined {
  const fromUs = Math.max(invokedFromUs, answeredFromUs);
  let index = firstIndex(answers.length, (each) => answers[each]!.endedUs! >= fromUs);
  while (index < answers.length && answers[index]!.invokedUs < invokedFromUs) index += 1;
  return answers[index];
}
