// A store that answers a transaction without writes with a value that nobody wrote.
import { defineProtocol, Node } from 'splitbrain';

class Store extends Node {
  onRequest(client, { session, sequence, operation: { value } }) {
    const result = value.length === 1 ? { outcome: 'ok', value: [['r', 'x1', [7]]] } : { outcome: 'fail' };
    this.send(client, { type: 'Reply', session, sequence, result });
  }
}

export default defineProtocol({
  name: 'stranger',
  about: 'One server.',
  node: Store,
  nodes: 1,
  receives: { Request: true },
  timers: {},
  workloads: ['txn'],
});
