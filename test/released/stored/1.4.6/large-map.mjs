// The property is violated only if the entries of a Map take no bandwidth, as in 1.4.6.
import { defineProtocol, Node } from 'splitbrain';

const ENTRIES = 100;
const TRANSFER_US = 500_000;

class Peer extends Node {
  onStart() {
    this.broadcast({ type: 'State', entries: new Map(Array.from({ length: ENTRIES }, (_, key) => [key, 'value'])) });
  }
  onState() {}
}

const slowTransfer = {
  name: 'slow-transfer',
  about: 'The state needs time on a slow link.',
  source: 'none',
  create: ({ world, violate }) => ({
    onDeliver(from, to) {
      if (world.now() < TRANSFER_US) violate([from, to], 'The state arrives too soon.');
    },
  }),
};

export default defineProtocol({
  name: 'large-map',
  about: 'Each node sends its state in a Map.',
  node: Peer,
  nodes: 2,
  receives: { State: true },
  timers: {},
  properties: [slowTransfer],
});
