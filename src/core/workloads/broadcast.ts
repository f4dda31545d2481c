import type { Json, Model, Operation } from '../models/model.ts';
import { builtIn } from '../models/origin.ts';
import type { WorkloadDefinition } from './workload.ts';

const messages: Model = builtIn({
  name: 'broadcast',
  about: 'An unordered set of messages that must reach every node.',
  initial: [],
  operations: {
    read: { about: 'returns all messages that the node has', readOnly: true },
    broadcast: { about: 'eventually delivers the message to every node', readOnly: false },
  },
  perKey: false,
  apply(state: Json, { f, value }: Operation) {
    if (f === 'read') return { state, ok: true, value: state };
    return { state: [...(state as readonly Json[]), value as Json], ok: true, value: null };
  },
});

/** Maelstrom's `broadcast`: every node must eventually have every message. */
export const broadcastWorkload: WorkloadDefinition = {
  name: 'broadcast',
  about: 'Messages sent to one node must reach all nodes. At the end, clients read from every node.',
  model: messages,
  mix: { broadcast: 3, read: 1 },
  properties: ['nothing-lost'],
  endsWith: 'read',
  draw: (f, key, { unique }) => ({ f, key, value: f === 'broadcast' ? unique : null }),
};
