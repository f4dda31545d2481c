import { register } from '../models/register.ts';
import type { WorkloadDefinition } from './workload.ts';

/**
 * Every written value is unique, so a read shows which write it saw. A compare-and-set expects the last value that its
 * client saw, as in optimistic locking.
 */
export const registerWorkload: WorkloadDefinition = {
  name: 'register',
  about: 'Reads, writes and compare-and-sets of a few registers; every written value is unique.',
  model: register,
  mix: { read: 1, write: 1, cas: 1 },
  inTurn: [
    { f: 'write', value: 1 },
    'read',
    { f: 'write', value: 2 },
    'read',
    { f: 'cas', value: [2, 3] },
    'read',
    { f: 'cas', value: [2, 4] },
    'read',
  ],
  properties: ['linearizable', 'exactly-once'],
  draw(f, key, { unique, known }) {
    if (f === 'cas') return { f, key, value: [known, unique] };
    return { f, key, value: f === 'write' ? unique : null };
  },
};
