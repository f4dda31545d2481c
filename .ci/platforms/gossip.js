// A protocol file whose runs must be equal on every platform.
import { defineProtocol, Node } from 'splitbrain';

const LONGEST_PAUSE_US = 100_000;

class Gossiper extends Node {
  highest = this.disk.cell('highest', 0);

  onStart() {
    this.onTickTimeout();
  }

  onTickTimeout() {
    this.broadcast({ type: 'Count', count: this.highest.value + 1 });
    this.setTimer('Tick', Math.ceil(this.random() * LONGEST_PAUSE_US));
  }

  onCount(_from, { count }) {
    this.highest.value = Math.max(this.highest.value, count);
    this.mark('counted');
  }
}

export default defineProtocol({
  name: 'gossip',
  about: 'Nodes count together.',
  node: Gossiper,
  nodes: 3,
  receives: { Count: true },
  timers: { Tick: true },
  disk: ['highest'],
  marks: { counted: 'a node receives a count' },
});
