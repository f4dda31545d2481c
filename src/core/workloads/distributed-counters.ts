import { counter } from '../models/counter.ts';
import type { DrawSource, WorkloadDefinition } from './workload.ts';

/** The largest increment. */
const MAX_AMOUNT = 5;

function countedBy(stepOf: (chance: number) => number): WorkloadDefinition['draw'] {
  return (f: string, key: string, { chance }: DrawSource) => ({ f, key, value: f === 'read' ? null : stepOf(chance) });
}

/** Maelstrom's `g-counter`. */
export const gCounterWorkload: WorkloadDefinition = {
  name: 'g-counter',
  about:
    'Clients increment a counter on any node. At the end of the run, a read from each node must return the sum of the increments.',
  model: counter,
  mix: { increment: 3, read: 1 },
  properties: ['nothing-lost'],
  endsWith: 'read',
  draw: countedBy((chance) => Math.floor(chance * (MAX_AMOUNT + 1))),
};

/** Maelstrom's `pn-counter`. */
export const pnCounterWorkload: WorkloadDefinition = {
  ...gCounterWorkload,
  name: 'pn-counter',
  about: 'Like the g-counter workload, but clients both increment and decrement the counter.',
  draw: countedBy((chance) => Math.floor(chance * (2 * MAX_AMOUNT + 1)) - MAX_AMOUNT),
};
