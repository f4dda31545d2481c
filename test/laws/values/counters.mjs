// Raft with one counter workload for each way to hold the count.
import { defineProtocol, protocols } from 'splitbrain';
import { HOLDERS } from './holders.mjs';

const workloads = Object.entries(HOLDERS).map(([name, { hold, read }]) => ({
  name,
  about: 'Counts.',
  mix: { add: 1, get: 1 },
  properties: ['linearizable'],
  draw: (f) => ({ f, key: '', value: null }),
  model: {
    name,
    about: 'A count.',
    initial: hold(0),
    perKey: false,
    operations: { add: { about: 'adds one', readOnly: false }, get: { about: 'returns the count', readOnly: true } },
    apply(state, { f }) {
      if (f === 'get') return { state, ok: true, value: read(state) };
      return { state: hold(read(state) + 1), ok: true, value: null };
    },
  },
}));

export default defineProtocol({ ...protocols.find(({ name }) => name === 'raft'), name: 'counters', workloads });
