import { counter } from '../models/counter.ts';
import type { WorkloadDefinition } from './workload.ts';

/** A replicated counter. A retried increment must be applied only once. */
export const counterWorkload: WorkloadDefinition = {
  name: 'counter',
  about: 'Increments and reads of one counter. A duplicated or lost increment is visible in the next read.',
  model: counter,
  mix: { increment: 3, read: 1 },
  properties: ['linearizable', 'exactly-once'],
  draw(f) {
    return { f, key: '', value: f === 'increment' ? 1 : null };
  },
};
