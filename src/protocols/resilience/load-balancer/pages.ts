import type { Model } from '../../../core/models/model.ts';
import { builtIn } from '../../../core/models/origin.ts';
import type { WorkloadDefinition } from '../../../core/workloads/workload.ts';

/** Static content, which is the same for every client at all times. */
const pages: Model = builtIn(
  {
    name: 'pages',
    about: 'Static pages.',
    initial: null,
    operations: { get: { about: 'returns the page for the key', readOnly: true } },
    perKey: true,
    apply: (state, { key }) => ({ state, ok: true, value: `page ${key}` }),
  },
  { readsKey: true },
);

/** The servers are stateless, so a history is linearizable if each client received the page that it requested. */
export const pagesWorkload: WorkloadDefinition = {
  name: 'pages',
  about: 'Clients fetch static pages by key.',
  model: pages,
  mix: { get: 1 },
  properties: ['linearizable'],
  draw: (f, key) => ({ f, key, value: null }),
};
