import { isArray, isRecord } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import type { ClientOperation } from './operations.ts';

/** A send operation, or the part of a poll operation that concerns one key. */
export type KafkaStep =
  /** `offset` is null if the send was not acknowledged. */
  | { readonly kind: 'send'; readonly key: string; readonly message: Json; readonly offset: Json }
  /** `from` is the requested offset, if the history records it. */
  | { readonly kind: 'poll'; readonly key: string; readonly entries: Json; readonly from: number | null };

/**
 * Reads the steps of an operation in either format. Jepsen and Maelstrom record lists of micro-operations, such as
 * `[[:send k [offset message]]]`. splitbrain records the values of the requests and responses.
 */
export function kafkaSteps({ f, asked, raw = null, ok }: ClientOperation): readonly KafkaStep[] {
  if (f !== 'send' && f !== 'poll' && f !== 'txn') return [];
  if (isArray(asked) && asked.every(isArray)) {
    const steps = ok && isArray(raw) && raw.every(isArray) ? raw : asked;
    return steps.flatMap((step) => microOperation(step as readonly Json[], ok && steps !== asked));
  }
  if (f === 'send' && isArray(asked)) {
    return [{ kind: 'send', key: String(asked[0]), message: asked[1] ?? null, offset: ok ? raw : null }];
  }
  return ok ? pollSteps(raw, asked) : [];
}

function microOperation(
  [name, first = null, second = null]: readonly Json[],
  isCompleted: boolean,
): readonly KafkaStep[] {
  if (name === 'poll') return isCompleted ? pollSteps(first, null) : [];
  if (name !== 'send') return [];
  const [offset = null, message = null] = isCompleted && isArray(second) ? second : [null, second];
  return [{ kind: 'send', key: String(first), message, offset }];
}

function pollSteps(logs: Json, requested: Json): readonly KafkaStep[] {
  return Object.entries(isRecord(logs) ? logs : {}).map(([key, entries]) => {
    const from = isRecord(requested) ? requested[key] : null;
    return { kind: 'poll', key, entries, from: typeof from === 'number' ? from : null };
  });
}
