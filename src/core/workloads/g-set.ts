import type { Model } from '../models/model.ts';
import { set } from '../models/set.ts';
import type { WorkloadDefinition } from './workload.ts';

/** Maelstrom's `g-set`: a grow-only set with a replica on each node. */
export const gSetWorkload: WorkloadDefinition = {
  name: 'g-set',
  about:
    'Clients add elements to a grow-only set on any node. At the end of the run, a read from each node must return all elements.',
  model: { ...set, perKey: false } as unknown as Model,
  mix: { add: 3, read: 1 },
  properties: ['nothing-lost'],
  endsWith: 'read',
  draw: (f, key, { unique }) => ({ f, key, value: f === 'add' ? unique : null }),
};
