import { kv } from '../models/kv.ts';
import type { Model } from '../models/model.ts';
import type { WorkloadDefinition } from './workload.ts';

/** Every written string is unique, so a read shows which writes it saw, and in which order. */
export const kvWorkload: WorkloadDefinition = {
  name: 'kv',
  about:
    'Clients get, put and append to a few string values. A lost, duplicated or reordered append is visible in the next read.',
  model: kv as unknown as Model,
  mix: { get: 2, put: 1, append: 3 },
  properties: ['linearizable', 'exactly-once'],
  draw(f, key, { unique }) {
    return { f, key, value: f === 'get' ? null : `${unique};` };
  },
};
