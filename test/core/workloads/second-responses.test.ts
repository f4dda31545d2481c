import { expect, it } from 'vitest';
import { HistoryRecorder } from '../../../src/core/workloads/history-recorder.ts';
import { FakeWorld, id } from '../checkers/fake-world.ts';

it('keeps a repeated response to an old request once, but keeps one that differs', () => {
  const history = new HistoryRecorder(new FakeWorld());
  for (const sequence of [1, 2]) {
    history.onInvoke(id(3), { process: 0, sequence, f: 'increment', key: 'x', value: null });
    history.onOk(id(3), { process: 0, sequence, value: sequence });
  }
  for (const value of [1, 1, 1, 5]) history.onSecondResponse(id(3), { process: 0, sequence: 1, outcome: 'ok', value });
  expect(history.answeredTwice.map(({ second }) => second.value)).toEqual([1, 5]);
});
