import type { Json, Model } from '../../../models/model.ts';
import type { Kind } from '../kinds.ts';
import type { States } from '../states.ts';
import { LongLog } from './long-log.ts';
import { LongQueue } from './long-queue.ts';
import { LongSet } from './long-set.ts';

/**
 * If a history has at least this many distinct operation kinds, storing a full copy of each state takes too much
 * memory.
 */
const MANY = 1000;

/**
 * For a large collection, returns a representation in which states share common data. Returns null for any other
 * object.
 */
export function collectionStates(model: Model, kinds: readonly Kind[], many = MANY): States | null {
  if (model.collection === undefined || kinds.length < many) return null;
  const initial = model.initial as readonly Json[];
  if (model.collection === 'log') return new LongLog(initial, kinds);
  return model.collection === 'set'
    ? new LongSet(initial, kinds)
    : new LongQueue(initial, kinds, model.firstInFirstOut!.puts);
}
