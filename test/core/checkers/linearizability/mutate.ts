import type { Json } from '../../../../src/core/models/model.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { pick, type Random } from './generate.ts';

/** Changes a history as a faulty system would. The result may still be linearizable. */
export type Mutation = (history: readonly HistoryEvent[], random: Random) => HistoryEvent[];

/** Swaps the results of two identical requests. */
export const swapResults: Mutation = (history, random) => {
  const answers = indexesOf(history, (event) => event.type === 'ok');
  if (answers.length < 2) return [...history];
  const [first, second] = [pick(random, answers), pick(random, answers)];
  if (history[first]!.f !== history[second]!.f) return [...history];
  return withValue(withValue(history, first, history[second]!.value), second, history[first]!.value);
};

/** Repeats an earlier result, as a lagging replica would. */
export const staleRead: Mutation = (history, random) => {
  const answers = indexesOf(history, (event) => event.type === 'ok');
  if (answers.length === 0) return [...history];
  const first = pick(random, answers);
  const later = answers.find((index) => index > first && history[index]!.f === history[first]!.f && random() < 0.5);
  return later === undefined ? [...history] : withValue(history, later, history[first]!.value);
};

/** Acknowledges an operation that had no effect, or fails one that did. */
export const lostUpdate: Mutation = (history, random) => {
  const ends = indexesOf(history, (event) => event.type === 'ok' || event.type === 'fail');
  if (ends.length === 0) return [...history];
  const index = pick(random, ends);
  const event = history[index]!;
  return history.map((other, at) => (at === index ? { ...event, type: event.type === 'ok' ? 'fail' : 'ok' } : other));
};

/** Moves a return earlier, so the operation may take effect after it. */
export const earlyReturn: Mutation = (history, random) => {
  const ends = indexesOf(history, (event) => event.type === 'ok');
  if (ends.length === 0) return [...history];
  const index = pick(random, ends);
  const called = history.findLastIndex((event, at) => at < index && event.process === history[index]!.process);
  const moved = [...history];
  const [event] = moved.splice(index, 1);
  moved.splice(called + 1, 0, event!);
  return moved;
};

export const mutations: readonly Mutation[] = [
  (history) => [...history],
  swapResults,
  staleRead,
  lostUpdate,
  earlyReturn,
];

function indexesOf(history: readonly HistoryEvent[], matches: (event: HistoryEvent) => boolean): number[] {
  return history.flatMap((event, index) => (matches(event) ? [index] : []));
}

function withValue(history: readonly HistoryEvent[], index: number, value: unknown): HistoryEvent[] {
  return history.map((event, at) => (at === index ? { ...event, value: value as Json } : event));
}
