import { lock } from '../models/lock.ts';
import type { Model } from '../models/model.ts';
import type { WorkloadDefinition } from './workload.ts';

/** Clients identify themselves by name. A rejected acquire or release is an ordinary response. */
export const lockWorkload: WorkloadDefinition = {
  name: 'lock',
  about:
    'Clients acquire and release a few locks with fencing tokens. No two clients may hold a lock at the same time.',
  model: lock as unknown as Model,
  mix: { acquire: 1, release: 1 },
  explored: [['acquire'], ['release', 'acquire']],
  inTurn: ['acquire', 'acquire', 'release', 'release', 'acquire'],
  properties: ['linearizable', 'exactly-once'],
  draw(f, key, { client }) {
    return { f, key, value: client };
  },
};
