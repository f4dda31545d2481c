import assert from 'node:assert/strict';
import type { Model } from '../../../../src/core/models/model.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';

/** Replays an order and checks that it matches the model's results and respects real-time order. */
export function expectExplained(history: readonly HistoryEvent[], model: Model, order: readonly number[]): void {
  const states = new Map<string, Model['initial']>();
  const endOf = (call: number) => {
    const end = history.findIndex((event, at) => at > call && event.process === history[call]!.process);
    return end < 0 || history[end]!.type === 'info' ? null : end;
  };
  const lastCall = new Map<string, number>();
  for (const call of order) {
    const operation = history[call]!;
    const key = model.perKey ? operation.key : '';
    const effect = model.apply(states.get(key) ?? model.initial, operation);
    states.set(key, effect.state);
    assert(effect.ok, 'the model refuses an operation');
    const end = endOf(call);
    if (end !== null) {
      assert.equal(history[end]!.type, 'ok');
      if (model.operations[operation.f]!.readOnly) assert.deepEqual(effect.value, history[end]!.value);
      assert(end > (lastCall.get(key) ?? -1), 'the order contradicts real time');
    }
    lastCall.set(key, Math.max(call, lastCall.get(key) ?? -1));
  }
  const placed = new Set(order);
  const mustBePlaced = history.flatMap((event, call) => {
    const end = event.type === 'invoke' ? endOf(call) : null;
    return end !== null && history[end]!.type === 'ok' ? [call] : [];
  });
  assert.equal(placed.size, order.length);
  assert(
    mustBePlaced.every((call) => placed.has(call)),
    'the order omits a completed operation',
  );
}
