import { log } from '../models/log.ts';
import type { Model } from '../models/model.ts';
import type { WorkloadDefinition } from './workload.ts';

/** Every entry is unique, so a read shows which appends it saw, and in which order. */
export const logWorkload: WorkloadDefinition = {
  name: 'log',
  about: 'Clients append to one log and read the whole log. A log entry must never change once it has been read.',
  model: log as unknown as Model,
  mix: { append: 3, read: 1 },
  properties: ['linearizable', 'exactly-once'],
  draw(f, key, { unique }) {
    return { f, key, value: f === 'append' ? unique : null };
  },
};
