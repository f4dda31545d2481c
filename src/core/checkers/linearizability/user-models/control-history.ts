import type { Json, Model } from '../../../models/model.ts';
import type { History, HistoryEvent } from '../../../workloads/history.ts';
import { readingOf } from '../object-history.ts';
import { pairOperations } from '../pairing.ts';
import { effectOf } from './guard.ts';

/**
 * Returns a correct history with the same calls. Unless an operation failed, it takes effect at its last event, and
 * returns what `apply` computes, so `observed` must not convert the results. A shortcut that rejects this history does
 * not hold for the model.
 */
export function controlHistory(history: History, model: Model, perKey = model.perKey): History {
  const { call, completion, operationOf } = pairOperations(history);
  const states = new Map<string, Json>();
  return Array.from(operationOf, (operation, index): HistoryEvent => {
    const event = history.at(index)!;
    if (index < completion[operation]!) return event;
    if (event.type === 'fail') return { ...event, rejected: true };
    const { f, key, value = null } = history.at(call[operation]!)!;
    const object = perKey ? key : '';
    const effect = effectOf(model, states.has(object) ? states.get(object)! : model.initial, { f, key, value });
    states.set(object, effect.state);
    if (event.type !== 'ok') return event;
    return { ...event, type: effect.ok ? 'ok' : 'fail', value: isCompared(event, model) ? effect.value : undefined };
  });
}

function isCompared({ f, value }: HistoryEvent, model: Model): boolean {
  return value !== undefined && readingOf(model, f, model.operations[f]!.readOnly, value as Json) !== undefined;
}
