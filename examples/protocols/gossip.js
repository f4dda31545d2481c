import { defineProtocol, Node } from 'splitbrain';

class Replica extends Node {
  entries = this.disk.map('entries'); // { value, time, node }

  onStart() {
    this.setTimer('Gossip', this.options.gossip);
  }

  onGossipTimeout() {
    this.broadcast({ type: 'Gossip', entries: this.status() });
    this.onStart();
  }

  onGossip(_from, { entries }) {
    for (const [key, entry] of Object.entries(entries)) this.merge(key, entry);
  }

  merge(key, entry) {
    const known = this.entries.get(key) ?? { time: -1, node: -1 };
    if ((entry.time - known.time || entry.node - known.node) > 0) this.entries.set(key, entry);
  }

  onRequest(client, { session, sequence, operation: { f, key, value } }) {
    if (f === 'write') this.merge(key, { value, time: this.wallClock(), node: this.id });
    const read = f === 'read' ? (this.entries.get(key)?.value ?? null) : null;
    this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: read } });
  }

  status() {
    return Object.fromEntries([...this.entries.keys()].map((key) => [key, this.entries.get(key)]));
  }
}

export default defineProtocol({
  name: 'gossip',
  about: 'Every replica accepts writes, and the last writer wins.',
  node: Replica,
  nodes: 4,
  receives: { Request: true, Gossip: true },
  timers: { Gossip: true },
  options: { gossip: { kind: 'duration', about: 'The gossip interval.', default: '50ms' } },
  disk: ['entries'],
  workloads: ['register'],
  promises: () => [],
  liveness: ['progress', 'converged'],
  convergesOn: (world, node) => world.statusOf(node),
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'clock', 'message'],
});
