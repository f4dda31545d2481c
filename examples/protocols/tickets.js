// A workload and a liveness property of your own, on the built-in Raft.
import { defineProtocol, protocols } from 'splitbrain';

const tickets = {
  name: 'tickets',
  about: 'Clients draw unique numbers.',
  model: {
    name: 'tickets',
    about: 'A sequence generator.',
    initial: 0,
    operations: { draw: { about: 'returns the next number', readOnly: false } },
    perKey: false,
    apply: (last) => ({ state: last + 1, ok: true, value: last + 1 }),
    // By default, only the results of reads are checked.
    observed: (_operation, value) => value,
  },
  mix: { draw: 1 },
  properties: ['linearizable', 'exactly-once'],
  draw: (operation) => ({ f: operation, key: '', value: null }),
};

class AllServed {
  drewAt = new Map();

  constructor(world) {
    this.world = world;
  }

  onOk(client) {
    if (!this.drewAt.has(client)) this.drewAt.set(client, this.world.now());
  }

  begin() {
    this.drewAt.clear();
  }

  end({ fromUs }) {
    const { world, drewAt } = this;
    const waiting = world.clients.filter((client) => !drewAt.has(client));
    if (waiting.length === 0) return { kind: 'met', tookUs: Math.max(...drewAt.values()) - fromUs };
    const names = waiting.map((client) => world.nameOf(client)).join(', ');
    return { kind: 'late', nodes: waiting, message: `${names} received no number.` };
  }
}

const allServed = {
  name: 'all-served',
  about: 'Every client draws a number.',
  source: 'tickets.js',
  needsClients: true,
  create: ({ world }) => new AllServed(world),
};

export default defineProtocol({
  ...protocols.find(({ name }) => name === 'raft'),
  name: 'ticket-machine',
  about: 'A replicated sequence generator.',
  workloads: [tickets, 'counter'],
  liveness: [allServed, 'progress'],
});
