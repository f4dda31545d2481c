import { defineProtocol, Node } from 'splitbrain';

class Server extends Node {
  boots = this.disk.cell('boots', 0);

  onStart() {
    this.boots.value += 1;
    if (this.boots.value > 1) this.recover();
    this.mark('started');
  }

  recover() {
    this.mark('recovered');
  }
}

export default defineProtocol({
  name: 'boots',
  about: 'Counts its starts.',
  node: Server,
  nodes: 1,
  receives: {},
  timers: {},
  disk: ['boots'],
  marks: { started: 'The node has started.', recovered: 'The node has restarted.' },
});
