import { uniqueIdsModel } from '../models/unique-ids.ts';
import type { WorkloadDefinition } from './workload.ts';

/** Maelstrom's `unique-ids`. */
export const uniqueIdsWorkload: WorkloadDefinition = {
  name: 'unique-ids',
  about: 'Every node generates ids. All ids must be unique.',
  model: uniqueIdsModel,
  mix: { generate: 1 },
  properties: ['unique-ids'],
  draw: (f, key) => ({ f, key, value: null }),
};
