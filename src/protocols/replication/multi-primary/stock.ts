import { counter } from '../../../core/models/counter.ts';
import type { WorkloadDefinition } from '../../../core/workloads/workload.ts';

/** No two of these amounts cancel each other out. */
const AMOUNTS = [5, 2, -1, -3] as const;

export const stockWorkload: WorkloadDefinition = {
  name: 'stock',
  about: 'A stock counter that is incremented and decremented. Each change must count exactly once.',
  model: counter,
  mix: { increment: 3, read: 1 },
  properties: ['linearizable', 'exactly-once'],
  draw(f, _key, { chance }) {
    return { f, key: '', value: f === 'increment' ? AMOUNTS[Math.floor(chance * AMOUNTS.length)] : null };
  },
};
