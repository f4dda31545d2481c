import { defineProtocol, Node } from 'splitbrain';
import { LATE_MS, treatmentOf } from './store.mjs';

class Server extends Node {
  starts = this.disk.cell('starts', 0);
  data = this.disk.map('data');
  replies = [];

  onStart() {
    this.starts.value += 1;
  }

  onRequest(client, { session, sequence, operation }) {
    const { f, key, value } = operation;
    const mistake = this.starts.value > 1 ? this.options.mistake : 'none';
    const { isIgnored, isLate, isStored } = treatmentOf(mistake, operation, client === this.nodes.length);
    if (isIgnored) return;
    if (isStored) this.data.set(key, value);
    const result = { outcome: 'ok', value: f === 'read' ? (this.data.get(key) ?? null) : null };
    this.replies.push([client, { type: 'Reply', session, sequence, result }]);
    this.setTimer('Answer', isLate ? LATE_MS * 1000 : 0, this.replies.length - 1);
  }

  onAnswerTimeout(index) {
    this.send(...this.replies[index]);
  }
}

export default defineProtocol({
  name: 'store',
  about: 'One server with a mistake.',
  node: Server,
  nodes: 1,
  receives: { Request: true },
  timers: { Answer: true },
  disk: ['starts', 'data'],
  options: {
    mistake: {
      kind: 'choice',
      of: ['none', 'key', 'type', 'thread', 'everything', 'late', 'acknowledgement'],
      about: 'the mistake',
      default: 'none',
    },
  },
  workloads: ['register'],
  promises: () => ['linearizable'],
  liveness: ['progress'],
  survives: ['crash', 'clock'],
});
