import type { Json, Model } from '../../../models/model.js';
import type { History, HistoryEvent } from '../../../workloads/history.js';
import { effectOf } from './guard.js';

/**
 * Returns a correct history with the same calls: each successful operation takes effect at its response, and returns
 * what the model computes. A shortcut that rejects this history does not hold for the model.
 */
export function controlHistory(history: History, model: Model, perKey = model.perKey): History {
  const calls = new Map<number, HistoryEvent>();
  const states = new Map<string, Json>();
  return Array.from({ length: history.length }, (_, index): HistoryEvent => {
    const event = history.at(index)!;
    if (event.type === 'invoke') calls.set(event.process, event);
    if (event.type === 'fail') return { ...event, rejected: true };
    if (event.type !== 'ok') return event;
    const { f, key, value = null } = calls.get(event.process)!;
    const object = perKey ? key : '';
    const effect = effectOf(model, states.has(object) ? states.get(object)! : model.initial, { f, key, value });
    states.set(object, effect.state);
    return { ...event, type: effect.ok ? 'ok' : 'fail', value: effect.value };
  });
}
